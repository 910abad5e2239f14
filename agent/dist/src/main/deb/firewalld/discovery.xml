<?xml version="1.0" encoding="utf-8"?>
<service>
  <short>discovery</short>
  <description>Every agent of discovery gossips with the other agents of its datacenter.</description>
  <port protocol="tcp" port="8301"/>
  <port protocol="udp" port="8301"/>
</service>
