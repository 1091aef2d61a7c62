"""Where migration and backup tools put their installers, dumps and archives. An import leaves these out, and nginx refuses them."""

_IN_WEB_ROOT = (
    r"dup-installer[^/]*",
    r"dup-wp-config-arc__[^/]*",
    r"([^/]*_)?installer(-backup)?\.php(\.bak)?",
    r"installer-(boot)?log\.txt",
    r"[^/]*importinstaller\.php",
    r"importbuddy(\.php)?",
    r"kickstart\.php",
    r"wp-snapshots",
)
_IN_CONTENT = ("updraft", "ai1wm-backups", "backups-dup-(lite|pro)", "duplicator-backups", "wpvividbackups", "backupwordpress-[^/.]*-backups")
_IN_UPLOADS = ("backwpup(-[^/.]*-(backups|logs|temp))?", "backupbuddy_(backups|temp)", "pb_backupbuddy", "wp-migrate-db", "wp-staging/backups")
# UpdraftPlus can be told to use any directory.
_UPDRAFT_FILE = r"(.*/)?backup_[\d-]{15}_[^/]*_[0-9a-f]{12}-[\w-]+\.(zip|gz)(\.crypt)?"

# Matches a whole path relative to the web root, in Python and in nginx.
PATTERN = "|".join((*_IN_WEB_ROOT, f"wp-content/({'|'.join(_IN_CONTENT)}|uploads/({'|'.join(_IN_UPLOADS)}))", _UPDRAFT_FILE))
