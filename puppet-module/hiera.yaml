---
version: 5

defaults:
  datadir: data
  data_hash: yaml_data

hierarchy:
  - name: Family and major release
    path: '%{facts.os.family}-%{facts.os.release.major}.yaml'
  - name: Family
    path: '%{facts.os.family}.yaml'
  - name: Debian, Ubuntu and all others
    path: common.yaml
