package dev.vt.control.sites.vault;

import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.crypto.masterkey.RecordVault;
import dev.vt.control.framework.resource.StateReader;
import java.security.SecureRandom;

/** The encrypted records of the sites domain. Thread-safe. */
public final class SiteVault extends RecordVault {
    public SiteVault(StateReader state, KeyWrapper keys, SecureRandom random) {
        super("site_secret", "vt-site-secret-v1", state, keys, random);
    }
}
