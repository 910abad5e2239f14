---
discovery::forwarding::bind_version: '9.11'
