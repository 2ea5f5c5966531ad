#!/usr/bin/env python3
"""Makes the pictures in docs/images from the screenshots that the browser tests have taken.

    tests/run all-views
    python3 tests/browser/pictures.py     # needs Pillow: pip install pillow
"""

import sys
from pathlib import Path

from PIL import Image

ROOT = Path(__file__).parents[2]
SCREENSHOTS = ROOT / "target/screenshots"
PICTURES = ROOT / "docs/images"
WIDTH = 1280

# Each picture, its screenshot, and the height that is shown, in pixels of the page.
SOURCES = {
    "booking-japanese": ("day-changed", 1160),
    "change": ("change", 845),
    "desk-today": ("day-today", 620),
    "desk-booking": ("day-booking", 1010),
    "desk-rates": ("day-rates", 1010),
    "operate": ("operate-killed", 1030),
}

missing = [name for name, _ in SOURCES.values() if not (SCREENSHOTS / f"{name}-1440-light.png").exists()]
if missing:
    sys.exit(f"there are no screenshots {', '.join(missing)} in {SCREENSHOTS}: run tests/run all-views first")
for name, (source, height) in SOURCES.items():
    page = Image.open(SCREENSHOTS / f"{source}-1440-light.png").convert("RGB")
    page = page.crop((0, 0, page.width, min(height, page.height)))
    page = page.resize((WIDTH, round(page.height * WIDTH / page.width)), Image.Resampling.LANCZOS)
    # Flat colours: 64 of them suffice, and the file is a third of the size.
    page.quantize(64, Image.Quantize.MEDIANCUT, dither=Image.Dither.NONE).save(PICTURES / f"{name}.png", optimize=True)
    print(f"{name}.png: {(PICTURES / f'{name}.png').stat().st_size // 1000} kB")
