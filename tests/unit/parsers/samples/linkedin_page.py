# ruff: noqa: E501  pages are as wide as they are, and have three kinds of dash
"""A LinkedIn profile, saved from a browser."""


def twice(text: str) -> str:
    """Write a line as a signed-in member gets it: once to see, once for screen readers."""
    return f'<span aria-hidden="true">{text}</span><span class="x9 hid">{text}</span>'


def entry(*lines: str, inner: str = "") -> str:
    spans = "".join(f'<span class="t1">{twice(line)}</span>' for line in lines)
    return f'<li class="q7"><div><a href="https://www.linkedin.com/company/1"><div>{spans}</div></a>{inner}</div></li>'


def section(anchor: str, heading: str, body: str) -> str:
    return f'<section class="z"><div id="{anchor}" class="a"></div><div><h2>{twice(heading)}</h2></div>{body}</section>'


MEMBER = f"""<!DOCTYPE html>
<!-- saved from url=(0035)https://www.linkedin.com/in/ana-c/ -->
<html lang="en"><head><title>(3) Ana Costa | LinkedIn</title><script>var a = "<h1>Not Me</h1>";</script></head><body>
<nav><a href="https://www.linkedin.com/in/mia">Me</a></nav><main>
<section class="k"><div><div><h1>Ana Costa</h1><span>She/Her</span></div><div><span>· 1st</span></div>
<div class="h">Product manager for night trains</div><span>Porto, Portugal</span><button>Message</button></div></section>
{section("about", "About", "<div>" + twice("I love long train rides.<br>I hate fog.") + "<button>…see more</button></div>")}
{section("experience", "Experience", "<ul>" + entry("Product Manager", "Rail & Co · Full-time", "Mar 2019 - Present · 7 yrs", "Porto") + entry("Acme", "4 yrs 2 mos", inner="<ul>" + entry("Lead Analyst", "Jan 2018 - Feb 2019 · 1 yr 2 mos") + entry("Analyst", "Jan 2016 - Dec 2017 · 2 yrs", inner="<ul><li><strong>Skills:</strong> Excel</li></ul>") + "</ul>") + entry("Volunteer", "Undated Club") + "</ul>")}
{section("education", "Education", "<ul>" + entry("University of Porto", "BSc, Informatics", "2009 - 2013") + entry("Music School") + "</ul>")}
{section("skills", "Skills", "<ul>" + entry("Python", "Endorsed by Tom Berg", "12 endorsements") + entry("Project Management") + "</ul><a>Show all 9 skills</a>")}
{section("languages", "Languages", "<ul>" + entry("German", "Limited working proficiency") + "</ul>")}
{section("recommendations", "Recommendations", "<ul>" + entry("Tom Berg", "Ana loves spreadsheets.") + "</ul>")}
</main><aside><h2>People also viewed</h2><ul><li>Mia Silva</li></ul></aside></body></html>"""
