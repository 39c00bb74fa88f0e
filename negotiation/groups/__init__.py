"""Opinion groups in large rooms: clustering, representatives, and the opinion map."""
