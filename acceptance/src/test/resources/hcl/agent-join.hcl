retry_join = [
  "127.0.0.1:18080", # a comma may follow the last entry
]
retry_interval = "1h"
