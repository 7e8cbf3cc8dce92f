package dev.millrace.resolver;

import dev.millrace.server.UserError;
import eu.maveniverse.maven.mima.context.Context;
import eu.maveniverse.maven.mima.context.ContextOverrides;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.util.repository.AuthenticationBuilder;

/** Turns the values of {@code --repository} into repositories, with the mirrors, proxies and logins of Maven's settings. */
final class Repositories {

    /** Maven's notation for a repository whose login is in the settings. */
    private static final Pattern WITH_ID = Pattern.compile("([\\w.-]+)::(.+)");

    private Repositories() {}

    /** Returns the named repositories; without names, those of the settings and Maven Central. */
    static List<RemoteRepository> of(List<String> named, Context maven) {
        if (named.isEmpty()) {
            return mirrored(maven.remoteRepositories(), maven);
        }
        List<RemoteRepository> repositories = new ArrayList<>();
        for (String value : named) {
            if (value.equals(ContextOverrides.CENTRAL.getId())) {
                repositories.addAll(mirrored(List.of(ContextOverrides.CENTRAL), maven));
            } else {
                RemoteRepository typed = parse(value, "repository-" + repositories.size());
                // This call sets the proxy and the login of the settings, but no mirror: the user has named the
                // address.
                var repository = new RemoteRepository.Builder(
                        maven.repositorySystem().newDeploymentRepository(maven.repositorySystemSession(), typed));
                if (typed.getAuthentication() != null) {
                    repository.setAuthentication(typed.getAuthentication());
                }
                repositories.add(repository.build());
            }
        }
        return repositories;
    }

    private static List<RemoteRepository> mirrored(List<RemoteRepository> repositories, Context maven) {
        return maven.repositorySystem().newResolutionRepositories(maven.repositorySystemSession(), repositories);
    }

    private static RemoteRepository parse(String value, String defaultId) {
        Matcher withId = WITH_ID.matcher(value);
        String id = withId.matches() ? withId.group(1) : defaultId;
        String address = withId.matches() ? withId.group(2) : value;
        if (address.matches("(?i)https?://.*")) {
            return remote(id, address);
        }
        Path folder = Path.of(address.startsWith("file:") ? pathOf(address) : address);
        if (!Files.isDirectory(folder)) {
            throw new UserError("--repository " + withoutLogin(address)
                    + " is neither a folder nor an http or https URL: correct it");
        }
        // Maven decodes each escaped byte as one character, so only the percent sign is escaped.
        String url = "file://" + folder.toAbsolutePath().toString().replace("%", "%25");
        return new RemoteRepository.Builder(id, "default", url).build();
    }

    private static String pathOf(String fileUrl) {
        String path = fileUrl.replaceFirst("^file:(//(localhost)?)?", "");
        try {
            return new URI("file:" + path).getSchemeSpecificPart();
        } catch (URISyntaxException notEncoded) {
            return path;
        }
    }

    private static RemoteRepository remote(String id, String address) {
        var repository = new RemoteRepository.Builder(id, "default", withoutLogin(address));
        String login;
        try {
            login = new URI(address).parseServerAuthority().getUserInfo();
        } catch (URISyntaxException e) {
            // The exception's message has the password.
            throw new UserError("--repository " + withoutLogin(address) + " is not a valid URL (" + e.getReason()
                    + "): correct it, and percent-encode special characters");
        }
        if (login != null) {
            String[] parts = login.split(":", 2);
            repository.setAuthentication(new AuthenticationBuilder()
                    .addUsername(parts[0])
                    .addPassword(parts.length > 1 ? parts[1] : "")
                    .build());
        }
        return repository.build();
    }

    static String withoutLogin(String url) {
        return url.replaceFirst("://.*@", "://");
    }
}
