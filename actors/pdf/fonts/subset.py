#!/usr/bin/env python3
"""Makes the fonts of this folder from Debian's packages of Noto.

    apt-get download fonts-noto-core fonts-noto-mono fonts-noto-cjk
    for package in fonts-noto-*.deb; do dpkg-deb -x "$package" noto; done
    pip install fonttools
    ./subset.py noto

NotoSans-Regular.ttf and NotoSans-Bold.ttf are complete: Latin, Greek, Cyrillic, Vietnamese, Devanagari.

The fonts in latin/ have the characters of Windows-1252, one for each style. They are small enough to be embedded whole.

Arabic, Hebrew and Thai have what names and addresses in these scripts need, in two weights. Left out are Arabic letters
of African languages, Quranic signs, and the forms of letters that old encodings have.

Chinese, Japanese and Korean share one font in one weight, in the Japanese forms of the characters. It has all characters of
the first plane of JIS X 0213 (Japan), of GB 2312 (China) and Big5 (Taiwan), the syllables of KS X 1001 (Korea), and a few that
are frequent in names. Left out are rarer characters: they are drawn as boxes, and can still be searched and copied. The file is
compressed (zlib), since it is only read when a document needs it.
"""

import io
import pathlib
import sys
import zlib

from fontTools import subset
from fontTools.ttLib.tables._g_l_y_f import Glyph

HERE = pathlib.Path(__file__).parent
MARKS = {0x20, 0xA0, 0x200C, 0x200D, 0x25CC}


def characters(encoding, first, second=(range(0xA1, 0xFF),)):
    """The characters that an encoding writes as two bytes."""
    found = set()
    for high in first:
        for low in (low for part in second for low in part):
            try:
                text = bytes([high, low]).decode(encoding)
            except UnicodeDecodeError:
                continue
            found.update(map(ord, text) if len(text) == 1 else ())
    return found


def make(source, target, wanted, features, number=-1):
    options = subset.Options()
    options.font_number = number
    options.hinting = False
    options.desubroutinize = True
    options.notdef_outline = True
    options.glyph_names = False
    # Copyright, names, and the licence.
    options.name_IDs = [0, 1, 2, 6, 13, 14]
    options.layout_features = features
    if not features:
        options.drop_tables += ["GSUB", "GPOS", "GDEF", "BASE", "VORG", "vhea", "vmtx"]
    font = subset.load_font(str(source), options)
    subsetter = subset.Subsetter(options)
    subsetter.populate(unicodes=wanted)
    subsetter.subset(font)
    if "glyf" in font and 0x200C in wanted:
        # Some fonts show a bar for it; `embed.rs` needs a glyph that draws nothing and has no width.
        joiner = font.getBestCmap()[0x200C]
        font["glyf"][joiner] = Glyph()
        font["hmtx"][joiner] = (0, 0)
    out = io.BytesIO()
    font.save(out)
    packed = target.suffix == ".zlib"
    target.write_bytes(zlib.compress(out.getvalue(), 9) if packed else out.getvalue())
    print(f"{target.name}: {len(font.getGlyphOrder())} glyphs, {target.stat().st_size} bytes")


def latin(fonts):
    wanted = set(map(ord, bytes(range(0x20, 0x100)).decode("cp1252", "ignore"))) - {0x7F}
    (HERE / "latin").mkdir(exist_ok=True)
    for name in ("Sans-Regular", "Sans-Bold", "Sans-Italic", "Sans-BoldItalic", "Serif-Regular", "SansMono-Regular"):
        make(fonts / f"truetype/noto/Noto{name}.ttf", HERE / f"latin/Noto{name}.ttf", wanted, [])


def for_tests(fonts):
    """A few letters of two scripts that no bundled font has."""
    folder = HERE.parent / "tests/fonts"
    folder.mkdir(exist_ok=True)
    for name, text in (("Bengali-Regular", "রবীন্দ্রনাথ ঠাকুর"), ("Georgian-Regular", "ნინო ბერიძე"), ("Georgian-Bold", "ნინო ბერიძე")):
        make(fonts / f"truetype/noto/NotoSans{name}.ttf", folder / f"NotoSans{name}.ttf", set(map(ord, text)), ["*"])


def main():
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    fonts = pathlib.Path(sys.argv[1]) / "usr/share/fonts"
    latin(fonts)
    for_tests(fonts)
    scripts = {
        "Arabic": set(range(0x600, 0x700)) - set(range(0x6D6, 0x6EE)) | set(range(0x750, 0x780)) | {0xFDF2},
        "Hebrew": set(range(0x590, 0x600)),
        "Thai": set(range(0xE00, 0xE80)),
    }
    for script, wanted in scripts.items():
        for weight in ("Regular", "Bold"):
            name = f"NotoSans{script}-{weight}.ttf"
            make(fonts / "truetype/noto" / name, HERE / name, wanted | MARKS, ["*"])
    big5 = characters("big5", range(0xA4, 0xFA), (range(0x40, 0x7F), range(0xA1, 0xFF)))
    wanted = characters("euc_jis_2004", range(0xA1, 0xFF)) | characters("gb2312", range(0xB0, 0xF8)) | big5
    wanted |= set(map(ord, "堃喆祎赟彧昉翀頴髙﨑邨栁𠮷"))
    # Latin, Greek and Cyrillic letters are in Noto Sans.
    wanted = {character for character in wanted if character >= 0x2E80}
    wanted |= characters("euc_kr", range(0xB0, 0xC9)) | set(range(0x3000, 0x3100)) | set(range(0xFF01, 0xFFE7)) | {0x20}
    make(fonts / "opentype/noto/NotoSansCJK-Regular.ttc", HERE / "NotoSansCJKjp-Regular.otf.zlib", wanted, [], 0)


if __name__ == "__main__":
    main()
