package dev.vt.control.sites.env;

import static java.util.Objects.requireNonNullElse;

import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.json.Schema.Text;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rules that nginx applies to the requests of an environment. {@link RuleChecks} decides which are valid. */
@Ref("SiteRules")
public record EnvRules(
        @OmitEmpty List<Redirect> redirects,

        @Doc("Paths that answer 403, with the paths below them. One * stands for any text.") @OmitEmpty
        List<@Text(max = 600) String> deniedPaths,

        @Doc("Headers of every response.") @OmitEmpty List<Header> headers,

        @Doc("Paths that bypass the page cache, with the paths below them. One * stands for any text.") @OmitEmpty
        List<@Text(max = 600) String> uncachedPaths,

        @Doc("Names of cookies that bypass the page cache. A name may end with *.") @OmitEmpty
        List<@Text(max = 100) String> uncachedCookies,

        @Doc(
                "Names of tracking parameters that bypass the page cache, as all other parameters do. A name may end with *.")
        @OmitEmpty
        List<@Text(max = 100) String> uncachedParameters) {
    public static final EnvRules NONE = new EnvRules(List.of(), List.of(), List.of(), List.of(), List.of(), List.of());

    @Ref("SiteRedirect")
    public record Redirect(
            @Doc("One path, or with /* at its end also those below it.") @Text(max = 600)
            String path,

            @Doc("A path or a URL. With /* at its end, it receives the rest of the requested path.") @Text(max = 500)
            String to,

            @Doc("301, which is the default, 302, 307 or 308.") @Nullable
            Integer status) {
        public Redirect {
            status = requireNonNullElse(status, 301);
        }
    }

    @Ref("SiteHeader")
    public record Header(
            @Text(max = 100) String name, @Text(max = 2000) String value) {}
}
