<?xml version="1.0" encoding="utf-8"?>
<service>
  <short>discovery server</short>
  <description>A server of discovery gossips like every agent, and accepts the calls of agents and of other datacenters.</description>
  <port protocol="tcp" port="8300"/>
  <port protocol="tcp" port="8301"/>
  <port protocol="udp" port="8301"/>
</service>
