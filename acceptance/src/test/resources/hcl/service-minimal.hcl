service { name = "minimal" }
