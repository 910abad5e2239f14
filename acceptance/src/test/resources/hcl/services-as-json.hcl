{"services": [{"name": "json-in-hcl", "port": 8084, "tags": ["json"]}]}
