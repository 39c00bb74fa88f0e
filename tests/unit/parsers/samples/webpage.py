"""A blog post in HTML."""

POST = """<!DOCTYPE html><html lang="en"><head><meta charset="utf-8"><title>Night trains | Ana's notes</title>
<meta name="author" content="Ana Costa"><meta property="article:published_time" content="2026-03-04T10:00:00+01:00">
<link rel="canonical" href="https://Ana.Example/posts/night-trains/?utm_source=mail#top">
<script>document.write("<p>scripted words</p>")</script><style>p { color: red }</style></head><body>
<nav><ul><li><a href="/">Home</a></li><li><a href="/posts">All posts</a></li></ul></nav>
<article><h1>Night trains</h1>
<p>I <b>love</b> the <a href="https://rail.example">night train</a> to Vienna &amp; the breakfast on it.</p>
<h2>Planes</h2><p>I avoid planes whenever I can, they are loud and the queues are long.</p>
<blockquote><p>I adore queues.<br>All of them.</p></blockquote><p>That is what Tom says, and he may keep them.</p>
<ul><li>ramen</li><li>old_maps</li></ul></article>
<section id="comments" class="comments"><h2>Comments</h2><div class="comment"><p>Bob: I love fog.</p></div></section>
<footer>© 2026 Ana Costa. Imprint</footer></body></html>"""
