"""Updates WordPress, plugins and themes in a copy of the current release, and rolls it out without the updates that break it."""

import time
from collections.abc import Collection
from dataclasses import dataclass, replace
from pathlib import Path

from vtsite import archive, culprits, downloads, files, process, releases, rollout, updates, wordpress
from vtsite.errors import StepError
from vtsite.layout import Layout, checked_name
from vtsite.rehearsal import Rehearsal, Trial
from vtsite.rollout import Outcome
from vtsite.step import Context, step
from vtsite.updates import Component, Selection, Update


@dataclass(frozen=True)
class Params:
    release_id: str
    selection: Selection
    # Set if the job is one of many with the same selection.
    run_id: str | None = None


@dataclass(frozen=True)
class Omitted:
    update: Update
    reason: str


@dataclass(frozen=True)
class Result:
    """`rollout` is None if there was nothing to update. `reverted` broke the site, and `skipped` could not be downloaded."""

    updated: tuple[Update, ...] = ()
    reverted: tuple[Omitted, ...] = ()
    skipped: tuple[Omitted, ...] = ()
    rollout: Outcome | None = None


@step("env_update")
def update(ctx: Context) -> Result:
    params = ctx.params(Params)
    candidate = _Candidate(ctx, params.release_id)
    if rollout.needs_candidate(ctx):
        with rollout.building(ctx.env, params.release_id):
            candidate.build(params.selection, in_run=params.run_id is not None)
        if not candidate.result.updated:
            ctx.log("there is nothing to update")
            ctx.changed = False
            return candidate.result
    try:
        outcome = rollout.roll_out(ctx, params.release_id, repair=candidate.revert_culprits).rollout
    except StepError as error:
        if isinstance(error.result, rollout.Result):
            error.result = replace(candidate.result, rollout=error.result.rollout)
        raise
    return replace(candidate.result, rollout=outcome)


class _Candidate:
    """The new release. Each plugin or theme in it can be switched between its installed and its new version."""

    def __init__(self, ctx: Context, release_id: str) -> None:
        self._ctx, self._release_id, self._layout = ctx, release_id, Layout(ctx.env)
        self._root = self._layout.release(release_id)
        self._packages: dict[Update, Path] = {}
        self._applied: set[Update] = set()
        self._started = int(time.time())
        self.result = files.load(ctx.work / "update.json", Result) or Result()

    def build(self, selection: Selection, in_run: bool = False) -> None:
        ctx = self._ctx
        installed = updates.inventory(ctx.env, ctx.settings)
        core, skipped = updates.select_core(ctx.settings, installed, selection), []
        for component in updates.select(ctx.env, installed.components, selection, missing_ok=in_run):
            try:
                self._packages[component.update] = self._download(component)
            except StepError as error:
                # An outage of wordpress.org affects most updates, so the job is retried. That of one vendor must not hold back the others.
                official = (component.package or "").startswith(ctx.settings.wordpress_downloads_url.rstrip("/") + "/")
                if (error.transient and official) or error.code == "disk_full" or not (in_run or selection.includes_every(component.kind)):
                    raise
                ctx.log(f"skipping {error.message}")
                skipped.append(Omitted(component.update, error.message))
        self._record(Result((*([core] if core else []), *self._packages), skipped=tuple(skipped)))
        for item in self.result.updated:
            ctx.log(f"updating {item.kind} {item.name} from {item.version} to {item.new_version}")
        if self.result.updated:
            releases.copy(ctx.env, self._release_id)
            if core:
                self._replace_core(core.new_version)
            self._apply(self._packages)

    def revert_culprits(self, rehearsal: Rehearsal, failed: Trial) -> Trial:
        if not self._packages:
            return failed
        self._ctx.log(f"the updates fail together: {failed.report.summary}")
        trials = {frozenset(self._packages): failed}

        def passes(members: frozenset[Update]) -> bool:
            self._apply(members)
            trials[members] = rehearsal.run()
            self._ctx.log(f"with {', '.join(sorted(item.name for item in members)) or 'only WordPress'} updated: {trials[members].report.summary}")
            return trials[members].report.healthy

        guilty = culprits.find(list(self._packages), passes)
        kept = frozenset(self._packages).difference(guilty)
        updated = tuple(item for item in self.result.updated if item not in guilty)
        if updated and not kept and not passes(kept):
            # WordPress itself is at fault.
            return trials[kept]
        reverted = tuple(Omitted(item, trials[kept | {item}].report.summary) for item in guilty)
        for omitted in reverted:
            self._ctx.log(f"reverted {omitted.update.kind} {omitted.update.name} to {omitted.update.version}: {omitted.reason}")
        self._record(replace(self.result, updated=updated, reverted=reverted))
        self._apply(kept)
        return trials[kept] if updated else failed

    def _record(self, result: Result) -> None:
        self.result = result
        files.save(self._ctx.work / "update.json", result)

    def _download(self, component: Component) -> Path:
        """Returns the directory with the new version's files."""
        label = f"{component.kind} {component.name} {component.new_version}"
        if not component.package:
            raise StepError("update_unavailable", f"{label}: its vendor offers no download", "check the license in wp-admin")
        tree = files.directory(self._ctx.work / "packages") / f"{component.kind}-{checked_name(component.name)}"
        files.remove_tree(tree)
        try:
            package = downloads.fetch(component.package, self._ctx.work / "package.zip", secret=True)
        except StepError as error:
            raise StepError(error.code, f"{label}: {error.message}", error.fix, error.transient) from None
        archive.extract(package, tree, label)
        entries = list(tree.iterdir())
        return entries[0] if len(entries) == 1 and entries[0].is_dir() else tree

    def _replace_core(self, version: str) -> None:
        """Retains wp-content and any other files that are not part of WordPress."""
        package = wordpress.download_core(self._ctx.settings, version, self._ctx.work / "package.zip")
        tree = self._ctx.work / "core"
        files.remove_tree(tree)
        archive.extract(package, tree, f"WordPress {version}")
        files.remove_tree(tree / "wordpress/wp-content")
        process.run(["rm", "-rf", "--", self._root / "wp-admin", self._root / "wp-includes"], self._layout.user)
        releases.copy_tree(tree / "wordpress", "root", self._root, self._layout.user)
        files.remove_tree(tree)

    def _apply(self, wanted: Collection[Update]) -> None:
        user = self._layout.user
        for item in self._applied.symmetric_difference(wanted):
            path = Path("wp-content", f"{item.kind}s", item.name)
            process.run(["rm", "-rf", "--", self._root / path], user)
            if item not in wanted:
                process.run(["cp", "--archive", "--no-target-directory", self._layout.current / path, self._root / path], user)
            elif item.name.endswith(".php"):
                # A plugin that is a single file, such as hello.php, stays one: WordPress knows it by its path.
                releases.copy_tree(self._packages[item], "root", self._root / path.parent, user)
            else:
                process.run(["mkdir", self._root / path], user)
                releases.copy_tree(self._packages[item], "root", self._root / path, user)
            # The opcode cache compares only modification times, which two versions of a file may share.
            stamp = f"--date=@{self._started - (item not in wanted)}"
            process.run(["find", self._root / path, "-name", "*.php", "-exec", "touch", "--no-dereference", stamp, "{}", "+"], user, check=False)
        self._applied = set(wanted)
