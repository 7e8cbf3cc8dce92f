package dev.millrace.rows;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A database's URL in the form that its JDBC driver takes. Hosted services and other programs write
 * {@code postgresql://USER:PASSWORD@HOST:PORT,HOST/DATABASE?sslmode=require}, and {@link #of} translates that.
 *
 * @param login the {@code user} and {@code password} that the translation has taken out of the URL
 */
public record JdbcUrl(String url, Map<String, String> login) {

    /** The beginnings of the URLs that are translated. */
    public static final List<String> OTHER_PREFIXES = List.of("postgresql://", "postgres://", "mysql://", "mariadb://");

    /** The plan of a pipeline still has its references to config providers. */
    private static final String REFERENCE = "\\$\\{[^}]*+}";

    private static final String HOST =
            "(?:\\[[\\w:.%]++]|(?:[\\w.-]|" + REFERENCE + ")*+)(?::(?:\\d++|" + REFERENCE + "))?";

    private static final String PARAMETER = "(?:[\\w.-]++|" + REFERENCE + ")(?:=[^&]*+)?";

    /** The login is the shortest beginning behind which the rest is valid. So a password may contain any character. */
    private static final Pattern FORM = Pattern.compile("(?s)\\w+://(?:(?<login>.*?)@)??(?<hosts>" + HOST + "(?:,"
            + HOST + ")*)(?:/(?<database>[^?@]*))?(?:\\?(?<query>(?:" + PARAMETER + "|&)*+))?");

    /** The parameters of libpq, and Prisma's {@code schema}, for which the driver has other names. */
    private static final Map<String, String> POSTGRES_NAMES = Map.of(
            "application_name", "ApplicationName",
            "channel_binding", "channelBinding",
            "connect_timeout", "connectTimeout",
            "gssencmode", "gssEncMode",
            "krbsrvname", "kerberosServerName",
            "require_auth", "requireAuth",
            "schema", "currentSchema",
            "sslnegotiation", "sslNegotiation");

    private static final Map<String, String> SERVER_TYPES = Map.of(
            "read-write", "primary",
            "read-only", "secondary",
            "standby", "secondary",
            "prefer-standby", "preferSecondary");

    /** Returns whether a text begins as a URL of a database does, in either form. */
    public static boolean isOne(String text) {
        return text.startsWith("jdbc:") || needsTranslation(text);
    }

    public static boolean needsTranslation(String url) {
        return OTHER_PREFIXES.stream().anyMatch(url.toLowerCase(Locale.ROOT)::startsWith);
    }

    /** Translates a URL. A JDBC URL stays as it is, and so does a malformed one, which then still {@link #needsTranslation}. */
    public static JdbcUrl of(String url) {
        Matcher parts = FORM.matcher(url);
        if (!needsTranslation(url) || !parts.matches()) {
            return new JdbcUrl(url, Map.of());
        }
        Map<String, String> given = parameters(parts);
        Map<String, String> login = new HashMap<>(given);
        login.keySet().retainAll(List.of("user", "password"));
        given.keySet().removeAll(login.keySet());

        String named = Objects.requireNonNullElse(given.remove("host"), parts.group("hosts"));
        String hosts = Objects.requireNonNullElse(given.remove("hostaddr"), named);
        String ports = Objects.requireNonNullElse(given.remove("port"), "");
        if (hosts.contains("/")) {
            return new JdbcUrl(url, Map.of()); // It names the folder of a Unix socket, which no driver opens.
        }
        String database = Objects.requireNonNullElse(parts.group("database"), "");
        boolean isPostgres = url.toLowerCase(Locale.ROOT).startsWith("postgres");
        Map<String, String> settings = new LinkedHashMap<>();
        given.forEach((name, value) -> {
            if (isPostgres) {
                addForPostgres(name, value, settings);
            } else {
                addForMySql(name, value, settings);
            }
        });
        String query = settings.entrySet().stream()
                .map(setting -> setting.getKey() + "=" + setting.getValue())
                .collect(Collectors.joining("&"));
        return new JdbcUrl(
                "jdbc:%s://%s/%s%s"
                        .formatted(
                                isPostgres ? "postgresql" : "mysql",
                                withPorts(hosts.isEmpty() ? "localhost" : hosts, ports),
                                isPostgres ? encoded(given.getOrDefault("dbname", decoded(database))) : database,
                                query.isEmpty() ? "" : "?" + query),
                login);
    }

    /** Gives each host that lacks a port its own from a list, or the list's only one. */
    private static String withPorts(String hosts, String list) {
        String[] each = hosts.split(",", -1);
        String[] ports = list.split(",", -1);
        for (int at = 0; at < each.length; at++) {
            String port = ports[Math.min(at, ports.length - 1)];
            if (!port.isEmpty() && !each[at].matches(".*:(\\d+|" + REFERENCE + ")")) {
                each[at] += ":" + port;
            }
        }
        return String.join(",", each);
    }

    /** Returns the decoded login and parameters. */
    private static Map<String, String> parameters(Matcher url) {
        Map<String, String> parameters = new LinkedHashMap<>();
        String[] login = Objects.requireNonNullElse(url.group("login"), "").split(":", 2);
        if (!login[0].isEmpty()) {
            parameters.put("user", decoded(login[0]));
        }
        if (login.length > 1) {
            parameters.put("password", decoded(login[1]));
        }
        for (String parameter :
                Objects.requireNonNullElse(url.group("query"), "").split("&", -1)) {
            String[] sides = parameter.split("=", 2);
            if (sides.length > 1) {
                parameters.put(sides[0], decoded(sides[1]));
            }
        }
        return parameters;
    }

    private static void addForPostgres(String name, String value, Map<String, String> settings) {
        switch (name) {
            case "dbname" -> {} // It is a part of the path.
            case "target_session_attrs" ->
                settings.put("targetServerType", encoded(SERVER_TYPES.getOrDefault(value, value)));
            case "load_balance_hosts" -> settings.put("loadBalanceHosts", String.valueOf(value.equals("random")));
            case "ssl" -> settings.putIfAbsent("sslmode", value.equals("false") ? "disable" : "require");
            case "sslmode" -> settings.put(name, value.equals("no-verify") ? "require" : encoded(value));
            case "pgbouncer" -> settings.put("prepareThreshold", "0");
            case String _
            when name.equals("sslrootcert") && value.equals("system") -> {
                settings.put("sslfactory", "org.postgresql.ssl.DefaultJavaSSLFactory");
                settings.putIfAbsent("sslmode", "verify-full");
            }
            default -> settings.put(POSTGRES_NAMES.getOrDefault(name, name), encoded(value));
        }
    }

    /** A driver ignores names that it does not know, and would then connect without the encryption that they ask for. */
    private static void addForMySql(String name, String value, Map<String, String> settings) {
        // MariaDB's driver decodes nothing.
        String written = value.replace("&", "%26");
        switch (name.toLowerCase(Locale.ROOT).replace('_', '-')) {
            case "ssl-mode", "sslmode", "sslaccept" -> settings.put("sslMode", sslMode(value));
            case "ssl", "tls" -> settings.putIfAbsent("sslMode", sslMode(value));
            case "ssl-ca" -> {
                settings.put("serverSslCert", written);
                settings.putIfAbsent("sslMode", "VERIFY_CA");
            }
            default -> settings.put(name, written);
        }
    }

    /** The driver has no mode that encrypts only where the server can, so that one requires it. An unknown value gets the strictest mode. */
    private static String sslMode(String value) {
        return switch (value.toLowerCase(Locale.ROOT).replace('_', '-')) {
            case "disabled", "disable", "false", "0" -> "DISABLED";
            case "preferred", "required", "require", "trust", "skip-verify", "accept-invalid-certs" -> "REQUIRED";
            case "verify-ca" -> "VERIFY_CA";
            default -> "VERIFY_IDENTITY";
        };
    }

    /** A plus stays a plus, and a percent sign without two hex digits stays too. */
    private static String decoded(String text) {
        return URLDecoder.decode(text.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), UTF_8);
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8);
    }

    /** Leaves out the password, which a JDBC URL may have too. */
    @Override
    public String toString() {
        return "a JDBC URL";
    }
}
