"""Read the dates that files give for their own parts: in headers, headings and timestamps."""
