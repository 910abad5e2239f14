datacenter = "home"
node_name  = "nodea"
node_id    = "0c5ee0b1-7b3b-4a53-9c55-1d3d0e6a2f10"
