"""shared/wp-config-custom.php, which holds an environment's own constants and belongs to its user."""

import re
from collections.abc import Mapping

from vtsite import old_config, php_source
from vtsite.layout import Layout
from vtsite.model import Env

NAME = "wp-config-custom.php"
EMPTY = "<?php\n\n// Constants for this environment, such as WP_DEBUG or license keys.\n"

_BEGIN = "\n// From the imported wp-config.php. The next import replaces this block.\n"
_END = "// End of the imported constants.\n"


def read(env: Env) -> str:
    layout = Layout(env)
    return old_config.text_of(layout.custom_config, layout.shared) or EMPTY


def has_code(text: str) -> bool:
    return any(php_source.statements(text))


def defined(text: str) -> set[str]:
    return {name for statement in php_source.statements(text) for name in old_config.defined_names(statement.tokens)}


def with_imported(text: str, constants: Mapping[str, str]) -> tuple[str, list[str]]:
    """Returns the file with the imported constants, and the names of those that it omits because the user defines them."""
    before, _, rest = text.partition(_BEGIN)
    own = before + rest.partition(_END)[2] if _END in rest else text
    taken = defined(own)
    block = "".join(f"define({php_source.literal(name)}, {value});\n" for name, value in constants.items() if name not in taken)
    if block:
        own = re.sub(r"\?>\s*\Z", ";\n", own if own.strip() else EMPTY) + _BEGIN + block + _END
    return own, sorted(taken.intersection(constants))
