package dev.millrace.cli.starter;

import dev.millrace.server.UserError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** Fills in the poms of {@code millrace init --maven}. */
final class MavenPom {

    private static final String LIBRARY = "repository/dev/millrace/millrace-streams-dsl";

    private MavenPom() {}

    /**
     * @param home the package or the checkout
     * @throws UserError when it has no Maven repository
     */
    static String fill(String template, Path project, Path home) {
        boolean checkout = Files.exists(home.resolve("distribution/pom.xml"));
        Path packaged = checkout ? home.resolve("distribution/target") : home;
        String[] versions = packaged.resolve(LIBRARY).toFile().list((folder, name) -> !name.startsWith("."));
        if (versions == null || versions.length != 1) {
            throw new UserError(home + " lacks the Maven repository of its version: "
                    + (checkout
                            ? "run mvn -Dquick -DskipTests package there"
                            : "unpack the package into a new folder"));
        }
        return template.replace("@ARTIFACT@", artifactId(project))
                .replace("@VERSION@", versions[0])
                .replace("@HOME@", escape(packaged.toString()));
    }

    /** Returns the folder's name in the characters that Maven allows: "my shop" becomes "my-shop". */
    private static String artifactId(Path project) {
        String name = Objects.toString(project.toAbsolutePath().normalize().getFileName(), "");
        String id = name.replaceAll("\\W+", " ").strip().replace(' ', '-');
        return id.isEmpty() ? "sales" : id;
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
