"""What people submit to a room: votes, answers, requests for a seat, changes, and actions on its decision."""
