package dev.vt.cli.launch.convert;

import dev.vt.manifest.SecretReferences;
import java.util.List;
import java.util.regex.Pattern;

/** Recognizes what may be a credential. A false match only turns a variable into a secret, so the patterns are broad. */
final class Credentials {
    private static final Pattern NAME = Pattern.compile(
            "(?i)PASS(?:WORD|WD|PHRASE|CODE|[_.-]|$)|PWD|SECRET|TOKEN|KEYS?(?:[_.-]|$)|SALT|PEPPER|CREDENTIAL|DSN|AUTH$|PRIVATE|LICEN[CS]E|WEBHOOK|PW$|PSK|JWT$|_PIN$|_COOKIE$");
    private static final Pattern NO_CREDENTIAL = Pattern.compile("(?i)|true|false|yes|no|on|off");

    /** A password in a URL or a DSN of Go, a password in a connection string, a password hash, and a random string. */
    private static final Pattern VALUE = Pattern.compile(
            "://[^/@\\s:]*:[^@\\s]+@|:[^@\\s]+@tcp\\(|(?i:(?:pass(?:word|wd)?|pwd|secret|token|key)[\"']?\\s*[=:]\\s*[\"']?[^\\s$\"'])|\\$(?:2[aby]|argon2\\w*|apr1)\\$"
                    + "|^(?=[^0-9]*[0-9])[A-Za-z0-9+=_-]{32,}$"
                    + "|https?://[\\w-]{16,}@|\\bBearer [\\w.-]{6,}|hooks\\.slack\\.com/|/api/webhooks/\\d|\\{S?SHA}|\\$[56]\\$\\w");

    /** A variable such as {@code SFTP_USERS=name:password}. A pair of numbers is a user and a group. */
    private static final Pattern LOGIN =
            Pattern.compile("(?is)[^=]*(?:USERS?|LOGIN|ACCOUNTS?)=(?!\\d+:\\d+$)[\\w.@-]+[:;|](?!//).+");

    /** The forms of SQL, XML and PHP's {@code define}, and keys in which the telling word is not the last. */
    private static final Pattern IN_CONFIGURATION = Pattern.compile(
            "(?i)IDENTIFIED (?:WITH \\w+ )?BY +[\"'][^$]|<\\w*(?:password|secret|token|apikey)\\w*>[^<$]"
                    + "|(?:password|secret|token|key|salt)[\"'](?:>[^<$]|(?:,|] *=| +value=) *[\"'][^\"'$])"
                    + "|(?:secret\\w+|salt|psk|passphrase)[\"']? *[=:] *[\"']?[^\\s$\"']");

    /** An option with a literal value, or the password of a database client or of curl. */
    private static final Pattern OPTION = Pattern.compile(
            "(?i:(?:pass(?:word|wd)?|secret|token|key|auth) +[\"']?[^\\s$\"'/-])|(?:mysql|mariadb)\\w* (?:.* )?-p[\"']?[^\\s$\"']|(?:redis-cli (?:.* )?-a +|sqlcmd (?:.* )?-P *|Authorization: \\w+ +|curl (?:.* )?-u [^\\s:]*:)[\"']?[^\\s$\"']");

    private Credentials() {}

    static boolean inVariable(String name, String value) {
        return NAME.matcher(name).find() && !NO_CREDENTIAL.matcher(value).matches()
                || VALUE.matcher(value).find()
                || LOGIN.matcher(name + "=" + value).matches()
                || (value.startsWith("-") && OPTION.matcher(value).find());
    }

    /** Whether an entry of an env file is certainly a setting. All others are treated as secrets. */
    static boolean isSetting(String name, String value) {
        return value.matches("(?i)|true|false|null")
                || (value.matches("(?i)yes|no|on|off|\\d{1,3}") && !mayGuardAccess(name))
                || (value.matches("[\\w./-]{1,40}")
                        && name.matches(
                                "(?i)(.*_)?(DRIVER|CONNECTION|HOST|PORT|LEVEL|ENV|TZ|LANG|LOCALE|MODE|TYPE|VERSION|TIMEOUT|P?[UG]ID)"));
    }

    /** Whether a service may admit more clients when this variable is unset. */
    static boolean mayGuardAccess(String name) {
        return name.matches("(?i).*(?:PASS|PWD|_PW$|AUTH(?!OR)|TOKEN|SECRET|KEY).*");
    }

    static boolean inCommand(List<String> command) {
        List<String> words = command.stream()
                .map(word -> SecretReferences.replace(word, _ -> "$ "))
                .toList();
        return OPTION.matcher(String.join(" ", words)).find()
                || words.stream().anyMatch(word -> VALUE.matcher(word).find());
    }

    /** The directives of nginx that end in {@code _pass} name a server. */
    static boolean inFile(String text) {
        return text.lines()
                .map(line -> line.replaceAll(
                        "\\b(?:proxy|fastcgi|uwsgi|scgi|grpc)_pass\\b|\\b(?:PRIMARY|FOREIGN|UNIQUE) KEY\\b", ""))
                .anyMatch(line -> inCommand(List.of(line.strip()))
                        || IN_CONFIGURATION.matcher(line).find());
    }
}
