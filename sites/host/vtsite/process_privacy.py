"""Hides each user's processes from the others, because commands such as `wp user update` have passwords among their arguments."""

import grp
from pathlib import Path

from vtsite import files, process
from vtsite.layout import SITE_USERS_GROUP

UNIT = Path("/etc/systemd/system/vt-hide-processes.service")
BUS_POLICY = Path("/etc/dbus-1/system.d/vt-sites.conf")

_UNIT = """# Managed by vt.
[Unit]
Description=Hide the processes of other users
DefaultDependencies=no
Before=sysinit.target

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/mount -o remount,hidepid=2,gid={exempt_group} /proc

[Install]
WantedBy=sysinit.target
"""
_BUS_POLICY = f"""<!-- Managed by vt. "systemctl status" would show the command lines of all users. -->
<busconfig>
  <policy group="{SITE_USERS_GROUP}"><deny send_destination="org.freedesktop.systemd1"/></policy>
</busconfig>
"""


def configure() -> bool:
    # polkit identifies its callers through /proc.
    exempt_group = next((group.gr_gid for group in grp.getgrall() if group.gr_name == "polkitd"), 0)
    files.directory(BUS_POLICY.parent, 0o755)
    changed = files.write(UNIT, _UNIT.format(exempt_group=exempt_group), 0o644) | files.write(BUS_POLICY, _BUS_POLICY, 0o644)
    if not changed and "hidepid=" in process.run(["findmnt", "--output=OPTIONS", "/proc"]).stdout:
        return False
    # A host without D-Bus needs no policy.
    process.run(["systemctl", "reload", "dbus"], check=False)
    process.run(["systemctl", "enable", UNIT.name])
    process.run(["systemctl", "restart", UNIT.name])
    return True
