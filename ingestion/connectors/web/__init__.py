"""Safe web access: SSRF protection, HTTP, robots.txt, link extraction and crawling."""
