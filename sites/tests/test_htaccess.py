"""The PHP code that applies .htaccess files. The step private_content of e2e/sites.sh tests it behind nginx."""

import base64
import json
import subprocess

import pytest
from vtsite.layout import PACKAGE

CODE = PACKAGE / "php/htaccess"
DECIDE = r"""
    require $argv[1] . '/autoload.php';
    foreach (json_decode($argv[2], true) as $server) {
        $request = new Vt\Htaccess\Request($server);
        try {
            $answer = Vt\Htaccess\Rules::decide($request);
            echo $answer ? trim("$answer->status $answer->location") : ($request->dependsOnVisitor ? 'admitted' : 'public'), "\n";
        } catch (Vt\Htaccess\InvalidRules) {
            echo "invalid\n";
        }
    }"""
PERMALINKS = r"""<IfModule mod_rewrite.c>
RewriteEngine On
RewriteRule .* - [E=HTTP_AUTHORIZATION:%{HTTP:Authorization}]
RewriteBase /
RewriteRule ^index\.php$ - [L]
RewriteCond %{REQUEST_FILENAME} !-f
RewriteCond %{REQUEST_FILENAME} !-d
RewriteRule . /index.php [L]
</IfModule>
"""
PASSWORD = "AuthType Basic\nAuthUserFile /home/gone/passwd\nRequire valid-user\n"
ON = "RewriteEngine On\n"


@pytest.fixture
def decide(tmp_path):
    def run(files, *urls, **server):
        for name, text in ({"d/a.zip": "", "d/a.png": "", "index.php": ""} | files).items():
            (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
            (tmp_path / name).write_text(text)
        common = {"DOCUMENT_ROOT": str(tmp_path), "VT_BYPASS": "0", "REQUEST_METHOD": "GET", "REMOTE_ADDR": "192.0.2.9", "HTTP_HOST": "a.test"}
        requests = [common | server | {"REQUEST_URI": url, "VT_PATH": url.partition("?")[0], "QUERY_STRING": url.partition("?")[2]} for url in urls]
        return php("-r", DECIDE, CODE, json.dumps(requests)).splitlines()

    return run


def php(*arguments, input=""):
    return subprocess.run(["php", "-n", *arguments], input=input, capture_output=True, text=True, check=True, timeout=60).stdout


@pytest.mark.parametrize(
    "rules, archive, image",
    [
        ("deny from all", "403", "403"),
        ("\ufeffOrder Deny,Allow\r\n\tDENY\u00a0from \\\r\n ALL\r\n", "403", "403"),
        ("Options -Indexes\n# deny from all", "public", "public"),
        ("Order allow,deny", "403", "403"),
        ("deny from all\n<FilesMatch '\\.(jpg|png)$'>\nOrder Allow,Deny\nAllow from all\n</FilesMatch>", "403", "public"),
        ("<IfModule mod_authz_core.c>\nRequire all denied\n</IfModule>\n<Files *.png>\nRequire all granted\n</Files>", "403", "public"),
        ("<IfModule !authz_core_module>\nDeny from all\n</IfModule>", "public", "public"),
        ('<IfVersion >= 2.4>\n<Files ~ "(?i)\\.ZIP$">\nRequire all denied\n</Files>\n</IfVersion>', "403", "public"),
        ("Deny from all\nAllow from 192.0.2", "admitted", "admitted"),
        ("Deny from all\nAllow from 192.0.2.0/255.255.255.248 192.0.20 office.example ::/0", "403", "403"),
        ("Require ip 2001:db8::/32 192.0.2.8/29", "admitted", "admitted"),
        ("<RequireAll>\nRequire all granted\nRequire not ip 192.0.2.9\n</RequireAll>", "403", "403"),
        ("Require not ip 192.0.2.1", "403", "403"),
        ("Require ldap-group staff", "403", "403"),
        ("<LimitExcept GET>\nDeny from all\n</LimitExcept>", "public", "public"),
        ("<Limit GET POST>\nDeny from all\n</Limit>", "403", "403"),
        ("SetEnvIf Request_URI png$ open\nDeny from all\nAllow from env=open", "403", "public"),
        ('<If "%{TIME_HOUR} > 20">\nRequire all denied\n</If>', "403", "403"),
        ('<If "%{REQUEST_URI} =~ m#/A\\.zip$#i">\nRequire all denied\n</If>', "403", "public"),
        ("<If \"%{HTTP_USER_AGENT} == 'bot' || !(-R '192.0.2.0/24')\">\nRequire all denied\n</If>", "admitted", "admitted"),
        ("<If \"%{REQUEST_URI} !~ /zip/ && %{HTTPS} != 'on'\">\n</If>\n<Else>\nDeny from all\n</Else>", "403", "public"),
        ("<If \"%{HTTPS} == 'off'\">\nRedirect / https://old.test/\n</If>", "public", "public"),
        (PASSWORD + "<Files a.png>\nAllow from all\nSatisfy any\n</Files>", "401", "admitted"),
        ("RedirectMatch 404 \\.zip$", "404", "public"),
        (ON + "RewriteRule \\.zip$ - [F]", "403", "public"),
        ("RewriteRule \\.zip$ - [F]", "public", "public"),
        ("<Files *.zip>\n" + ON + "RewriteRule .* - [F]\n</Files>", "403", "public"),
        (ON + "RewriteRule png - [S=1]\nRewriteRule . - [G]", "410", "public"),
        (ON + "RewriteRule (.*)\\.png$ $1.webp [L]\nRewriteRule (.*) /members.php?file=$1 [L]", "403", "public"),
        (ON + "RewriteCond %{HTTP_COOKIE} !logged_in\nRewriteRule zip$ /login [R]", "302 /login", "public"),
        (ON + "RewriteCond %{TIME_YEAR} <2031\nRewriteRule zip$ - [F]", "403", "public"),
        ("<Files a.zip>\nDeny from all", "invalid", "invalid"),
        ("<FilesMatch (>\nDeny from all\n</FilesMatch>", "invalid", "invalid"),
        ("\x1b[31mDeny from all", "invalid", "invalid"),
        ("d\0e\0n\0y\0", "invalid", "invalid"),
    ],
)
def test_what_was_closed_stays_closed(decide, rules, archive, image):
    assert decide({"d/.htaccess": rules}, "/d/a.zip", "/d/a.png", "/index.php") == [archive, image, "public"]


def test_an_inner_directory_overrides_only_its_own_kind_of_rule(decide):
    rules = {".htaccess": "Deny from all\n<Files *.zip>\nDeny from all\n</Files>", "d/.htaccess": "Allow from all"}
    assert decide(rules | {"e/.htaccess": "Require all granted"}, "/d/a.png", "/d/a.zip", "/e/a.png") == ["public", "403", "403"]


def test_paid_downloads_are_closed_unless_the_shop_has_opened_them(decide):
    directory = "wp-content/uploads/woocommerce_uploads"
    assert decide({f"{directory}/a.zip": ""}, f"/{directory}/a.zip") == ["403"]
    assert decide({f"{directory}/.htaccess": "Options -Indexes"}, f"/{directory}/a.zip") == ["public"]


def test_redirects(decide):
    rules = r"""Redirect 301 /offer /?p=1
        RedirectPermanent "/old shop" https://b.test/shop
        RedirectMatch ^/(\d+)/(.*)\.html$ /$2/
        Redirect gone /sold
        RewriteCond %{HTTPS} off [OR]
        RewriteCond %{HTTP_HOST} !^www\.
        RewriteRule (.*) https://www.old.test/$1 [R=301,L]
        RewriteCond %{HTTP_HOST} ^a\.test$
        RewriteRule ^panel\/?$ "https\:\/\/b\.test\/" [R=301,L]
        RewriteCond %{QUERY_STRING} ^id=(\d+)
        RewriteRule ^item\.asp$ items/%1? [NC,R=permanent]
    """
    expected = {
        "/offer": "301 /?p=1",
        "/offers": "public",
        "/old shop/ä?x=1": "301 https://b.test/shop/%C3%A4?x=1",
        "/2020/a\nb.html": "302 /a%0Ab/",
        "/sold": "410",
        "/panel/": "301 https://b.test/",
        "/ITEM.asp?id=7": "301 /items/7",
        **dict.fromkeys(("/", "/index.php", "/d/a.zip"), "public"),
    }
    assert decide({".htaccess": rules + PERMALINKS}, *expected) == list(expected.values())


@pytest.mark.parametrize(
    "stored",
    ["$apr1$INqGl7hj$EuTMPooIpyfX7wF93F.f1.", "{SHA}tGZxIRkktQQ7c3ZlzZS0Df04mJY=", "$2y$05$4P6MD8eodJayI122Qjfipewx4d7o.uhJkLtLXwMLgOIzj42P6quWy"],
)
def test_passwords_from_htpasswd(decide, stored):
    files = {"d/.htaccess": PASSWORD, "d/.htpasswd": f"empty:\r\nann:{stored}\r\n"}
    for login, expected in ((b"ann:a long pass: phrase", "admitted"), (b"ann:wrong", "401"), (b"empty:", "401")):
        assert decide(files, "/d/a.zip", HTTP_AUTHORIZATION=f"Basic {base64.b64encode(login).decode()}") == [expected]


def test_a_health_check_fails_only_if_no_visitor_is_admitted(decide):
    files = {".htaccess": PASSWORD + "Deny from all\nAllow from 192.0.2.1", "d/.htaccess": "Require all denied"}
    assert decide(files, "/", "/d/", VT_BYPASS="1") == ["public", "403"]


def test_the_report_names_what_is_not_applied_without_its_arguments(tmp_path):
    (tmp_path / "usual").write_text(PERMALINKS + "Options -Indexes\nRedirect /a /b\nDeny from 192.0.2.1")
    (tmp_path / "other").write_text(PASSWORD + "SetEnv KEY secret\nRewriteRule ^a b.php\nSetEnv B c")
    assert json.loads(php(CODE / "report.php", input=f"{tmp_path}/usual\0{tmp_path}/other\0")) == [
        [],
        [
            "closed until you create .htpasswd beside it (line 2)",
            "setenv is ignored (line 4, 6)",
            "internal rewrites are not applied, and the files that they hide are closed (line 5)",
        ],
    ]


def test_a_network_needs_no_warning_and_keeps_paid_downloads_closed(decide, tmp_path):
    rules = ON + r"""RewriteRule ^([_0-9a-zA-Z-]+/)?wp-admin$ $1wp-admin/ [R=301,L]
RewriteCond %{REQUEST_FILENAME} -f [OR]
RewriteCond %{REQUEST_FILENAME} -d
RewriteRule ^ - [L]
RewriteRule ^([_0-9a-zA-Z-]+/)?(wp-(content|admin|includes).*) $2 [L]
RewriteRule ^([_0-9a-zA-Z-]+/)?(.*\.php)$ $2 [L]
RewriteRule . index.php [L]
"""
    paths = [f"wp-content/uploads/sites/2/{name}/a.zip" for name in ("2024", "woocommerce_uploads", "edd")]
    assert decide({".htaccess": rules} | dict.fromkeys(paths, ""), *(f"/{path}" for path in paths)) == ["public", "403", "403"]
    assert json.loads(php(CODE / "report.php", input=f"{tmp_path}/.htaccess\0")) == [[]]
