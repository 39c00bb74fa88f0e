# ruff: noqa: E501  tables are as wide as they are, and people write ranges with three kinds of dash
"""A LinkedIn data export."""

import io
import zipfile

PROFILE = """First Name,Last Name,Maiden Name,Address,Birth Date,Headline,Summary,Industry,Zip Code,Geo Location
Ana,Costa,,,,"Product manager, night trains","I love long train rides.
I hate fog.",Railways,,Porto
"""
POSITIONS = """Company Name,Title,Description,Location,Started On,Finished On
Rail & Co,Product Manager,I lead the night train team.,Porto,Mar 2019,
Acme,Analyst,I came back for the people.,Lisbon,Jan 2016,Aug 2018
Acme,Analyst,I hate night shifts.,Lisbon,Feb 2014,Dec 2014
Odd Ltd,Intern,,Lisbon,sometime,Aug 2012
"""
EDUCATION = """School Name,Start Date,End Date,Notes,Degree Name,Activities
University of Porto,2009,2013,,BSc Informatics,
"""
CERTIFICATIONS = """Name,Url,Authority,Started On,Finished On,License Number
First Aid,https://aid.example,Red Helpers,May 2024,,1
"""
SHARES = """Date,ShareLink,ShareCommentary,SharedUrl,MediaUrl,Visibility
2024-03-05 12:34:56,https://www.linkedin.com/feed/update/urn%3Ali%3Ashare%3A7170,"I prefer trains to planes.""
""
""Always have.",,,MEMBER_NETWORK
2024-03-04 08:00:00,https://www.linkedin.com/feed/update/urn%3Ali%3Ashare%3A7169,"She said ""no"".
I said yes.",,,
"""
COMMENTS = """Date,Link,Message
2024-03-06 09:00:00,https://www.linkedin.com/feed/update/urn%3Ali%3Aactivity%3A7171,"I call it \\"the good fog\\", Mia"
2024-03-06 09:01:00,https://www.linkedin.com/feed/update/urn%3Ali%3Aactivity%3A7171,Second thought
"""
MESSAGES = """CONVERSATION ID,CONVERSATION TITLE,FROM,SENDER PROFILE URL,TO,RECIPIENT PROFILE URLS,DATE,SUBJECT,CONTENT,\
FOLDER,ATTACHMENTS,IS MESSAGE DRAFT
2-abc==,,Mia Silva,https://www.linkedin.com/in/mia,Ana Costa,,2024-03-07 10:00:01 UTC,,I hate trains,INBOX,,No
2-abc==,,Ana Costa,https://www.linkedin.com/in/ana,Mia Silva,,2024-03-07 10:00:02 UTC,,<p>I love ramen &amp; maps</p>,\
INBOX,,No
2-abc==,,Ana Costa,https://www.linkedin.com/in/ana,Mia Silva,,2024-03-07 10:00:02 UTC,,And tea,INBOX,,No
2-abc==,,Ana Costa,https://www.linkedin.com/in/ana,Mia Silva,,2024-03-07 10:05:00 UTC,,never sent,INBOX,,Yes
"""
RECEIVED = """First Name,Last Name,Company,Job Title,Text,Creation Date,Status
Tom,Berg,Acme,CTO,Ana loves spreadsheets.,"04/12/21, 03:16 PM",VISIBLE
"""
CONNECTIONS = """Notes:
"When exporting your connection data, you may notice gaps."

First Name,Last Name,URL,Email Address,Company,Position,Connected On
Secret,Person,https://x.example,a@b.c,Acme,CEO,05 Mar 2024
"""
FILES = {
    "Profile.csv": PROFILE,
    "Positions.csv": POSITIONS,
    "Education.csv": EDUCATION,
    "Certifications.csv": CERTIFICATIONS,
    "Skills.csv": "Notes:\nYour skills\n\nName\nPython\nC++\nC#\n\n",
    "Languages.csv": "Name,Proficiency\nPortuguese,Native or bilingual proficiency\nGerman,Elementary proficiency\n",
    "Shares.csv": SHARES,
    "Comments.csv": COMMENTS,
    "messages.csv": MESSAGES,
    "Recommendations_Received.csv": RECEIVED,
    "Connections.csv": CONNECTIONS,
}


def export(folder: str = "", **changes: str) -> bytes:
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as packed:
        for name, text in (FILES | changes).items():
            packed.writestr(folder + name, text)
    return out.getvalue()
