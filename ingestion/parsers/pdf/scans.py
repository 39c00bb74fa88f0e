"""Recognise the text of scanned PDF pages. Runs in the sandbox."""

from collections import Counter
from collections.abc import Sequence
from ctypes import create_string_buffer
from typing import Any

import pypdfium2_raw as pdfium

from ingestion.parsers.media.tesseract import MAX_PAGES, MAX_SIDE_PIXELS, recognize_text

_MAX_STAMP_LENGTH = 60  # Scanner apps add a line of real text.
_MAX_SCALE = 300 / 72
_PICTURE_TYPES = (pdfium.FPDF_PAGEOBJ_IMAGE, pdfium.FPDF_PAGEOBJ_FORM)


def recognize_scans(document: Any, texts: Sequence[str], command: list[str] | None) -> tuple[list[str], Counter[str]]:
    """Recognise the text of the pages that have a picture and next to no text layer.

    Args:
        document: PDFium's handle.
        texts: Each page's text layer.
        command: Tesseract's command line, or None if it is not installed.

    Returns:
        Each page's text, and counts of what was skipped, by reason.
    """
    pages = list(texts)
    skipped: Counter[str] = Counter()
    remaining = MAX_PAGES

    for number, text in enumerate(texts):
        if len(text) > _MAX_STAMP_LENGTH or not (page := pdfium.FPDF_LoadPage(document, number)):
            continue
        if _has_picture(page):
            if command is None:
                skipped["Scanned pages, which need Tesseract (`apt install tesseract-ocr`),"] += 1
            elif remaining:
                remaining -= 1
                pages[number] = max(text, recognize_text(command, *_render(page), skipped), key=len)
            else:
                skipped[f"Scanned pages after the first {MAX_PAGES}"] += 1
        pdfium.FPDF_ClosePage(page)
    return pages, skipped


def _has_picture(page: Any) -> bool:
    objects = (pdfium.FPDFPage_GetObject(page, index) for index in range(pdfium.FPDFPage_CountObjects(page)))
    return any(pdfium.FPDFPageObj_GetType(page_object) in _PICTURE_TYPES for page_object in objects)


def _render(page: Any) -> tuple[int, bytes]:
    """Return the width and the grey pixels of a page."""
    points = pdfium.FPDF_GetPageWidthF(page), pdfium.FPDF_GetPageHeightF(page)
    scale = min(_MAX_SCALE, MAX_SIDE_PIXELS / max(points))
    width, height = (max(1, round(side * scale)) for side in points)
    pixels = create_string_buffer(b"\xff" * width * height, width * height)
    bitmap = pdfium.FPDFBitmap_CreateEx(width, height, pdfium.FPDFBitmap_Gray, pixels, width)
    pdfium.FPDF_RenderPageBitmap(bitmap, page, 0, 0, width, height, 0, 0)
    pdfium.FPDFBitmap_Destroy(bitmap)
    return width, pixels.raw
