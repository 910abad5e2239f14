check = {
  id = "grpc", name = "gRPC", grpc = "127.0.0.1:18080/billing", grpc_use_tls = false, interval = "1h"
}
