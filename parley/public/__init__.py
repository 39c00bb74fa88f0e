"""What readers get of a room. `negotiation.view` builds these types, and a field that they lack stays private."""
