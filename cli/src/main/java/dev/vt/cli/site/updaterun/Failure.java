package dev.vt.cli.site.updaterun;

/** Why a site could not be checked or updated. */
record Failure(String message, String fix) {}
