package dev.vt.kernel;

import java.util.regex.Pattern;

/** Names the repository of the built-in registry for the images of an app's previews. The dot keeps it distinct from any app's name. */
public final class PreviewRepository {
    private static final Pattern PATH = Pattern.compile("[^/]+/app_[0-9a-z]{26}/vt\\.previews");

    private PreviewRepository() {}

    public static String path(String orgName, String appId) {
        return orgName + "/" + appId + "/vt.previews";
    }

    public static boolean matches(String path) {
        return PATH.matcher(path).matches();
    }
}
