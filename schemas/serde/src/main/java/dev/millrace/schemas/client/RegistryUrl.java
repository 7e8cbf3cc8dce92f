package dev.millrace.schemas.client;

import java.net.MalformedURLException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/**
 * One address of a registry.
 *
 * @param base the URL with its path prefix, without a login and a final slash
 * @param userInfo the URL's {@code user:password}, decoded
 */
record RegistryUrl(String base, @Nullable String userInfo) {

    /** {@link URI} finds no login before a host name with an underscore, which containers often have. */
    private static final Pattern FORM = Pattern.compile("(?i)(https?://)(?:([^/]*)@)?([^/@?#]+(?:/[^?#@]*?)?)/*");

    static RegistryUrl parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw malformed();
        }
        String base = parts.group(1) + parts.group(3);
        String login = parts.group(2);
        try {
            if (new URI(base).toURL().getPort() > 65_535) {
                throw malformed();
            }
            return new RegistryUrl(
                    base, login == null ? null : URLDecoder.decode(login.replace("+", "%2B"), StandardCharsets.UTF_8));
        } catch (URISyntaxException | MalformedURLException | IllegalArgumentException e) {
            // The cause repeats the text, which may have a password.
            throw malformed();
        }
    }

    boolean usesTls() {
        return base.regionMatches(true, 0, "https", 0, 5);
    }

    URL resolve(String path) throws MalformedURLException {
        return URI.create(base + path).toURL();
    }

    @Override
    public String toString() {
        return base;
    }

    private static ConfigException malformed() {
        return new ConfigException(RegistryConfig.URL + " has an entry that is no URL: write http://HOST:PORT or"
                + " https://HOST:PORT, and percent-encode special characters of a login");
    }
}
