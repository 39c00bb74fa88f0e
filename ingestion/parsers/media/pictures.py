"""Decode a picture and recognise its text. Runs in the sandbox."""

from collections import Counter
from io import BytesIO
from typing import Any

from pi_heif import register_heif_opener
from PIL import ExifTags, Image, ImageOps

from ingestion.parsers.media.tesseract import MAX_PAGES, MAX_SIDE_PIXELS, recognize_text

_FORMATS = ("PNG", "JPEG", "TIFF", "WEBP", "BMP", "GIF", "HEIF")


def read_picture(data: bytes, options: dict[str, Any]) -> dict[str, Any]:
    """Run `options["tesseract"]` on each page, and return the "text", when it was "taken" and the "skipped" counts."""
    register_heif_opener()
    image = Image.open(BytesIO(data), formats=_FORMATS)
    exif = image.getexif()
    taken = exif.get_ifd(ExifTags.IFD.Exif).get(ExifTags.Base.DateTimeOriginal) or exif.get(ExifTags.Base.DateTime, "")

    frames: int = getattr(image, "n_frames", 1)
    pages = min(frames, MAX_PAGES if image.format == "TIFF" else 1)
    texts: list[str] = []
    skipped = Counter({"Further pages or frames": frames - pages})
    for number in range(pages):
        image.seek(number)
        page = _flatten(image)
        texts.append(recognize_text(options["tesseract"], page.width, page.tobytes(), skipped))
    return {"text": "\n\n".join(texts), "taken": str(taken).replace(":", "-", 2), "skipped": skipped}


def _flatten(image: Image.Image) -> Image.Image:
    """Return the picture upright and in greyscale, on a white background, and shrunk to fit `MAX_SIDE_PIXELS`."""
    upright = ImageOps.exif_transpose(image).convert("RGBA")
    upright.thumbnail((MAX_SIDE_PIXELS, MAX_SIDE_PIXELS))
    return Image.alpha_composite(Image.new("RGBA", upright.size, "white"), upright).convert("L")
