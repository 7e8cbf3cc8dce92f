package dev.millrace.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The package has all that a Java user needs of Millrace. */
@Tag("long")
class LibrariesIT {

    private static final Pattern OWN_ARTIFACT = Pattern.compile("<artifactId>(millrace[^<]*)");

    private Terminal terminal;

    @BeforeEach
    void unpack(@TempDir Path folder) throws IOException {
        terminal = new Terminal(folder);
    }

    @AfterEach
    void endCommands() throws IOException {
        terminal.close();
    }

    @Test
    void a_new_maven_project_passes_its_test_and_runs() throws IOException {
        Path local = localRepositoryWithoutMillrace();
        markAsDownloadedByAnotherProject(local);
        terminal.export("LOCAL", local.toString());
        terminal.export("MAVEN_OPTS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
        terminal.run("bin/millrace init 'my shop' --maven");

        assertThat(terminal.run("env -u MILLRACE_HOME mvn -B verify -f 'my shop' -Dmaven.repo.local=\"$LOCAL\""))
                .contains("Tests run: 1, Failures: 0");
        assertThat(terminal.run("bin/millrace run 'my shop'")).contains("Sales by country", "335.15");
        try (var jar =
                new JarFile(terminal.resolve("my shop/job/target/job.jar").toFile())) {
            assertThat(jar.isMultiRelease()).isTrue();
        }
    }

    @Test
    void each_library_has_sources_javadoc_and_a_pom_that_needs_only_the_others() throws IOException {
        Path group = terminal.resolve("package/repository/dev/millrace");
        List<Path> poms;
        try (var files = Files.walk(group)) {
            poms = files.filter(file -> file.toString().endsWith(".pom")).toList();
        }

        assertThat(poms).hasSize(5).allSatisfy(pom -> {
            String text = Files.readString(pom);
            assertThat(text).doesNotContain("<parent>", "${");
            assertThat(OWN_ARTIFACT.matcher(text).results().map(name -> group.resolve(name.group(1))))
                    .allMatch(Files::isDirectory);
            for (String suffix : List.of(".jar", "-sources.jar", "-javadoc.jar")) {
                assertThat(Path.of(pom.toString().replaceFirst("\\.pom$", suffix)))
                        .isNotEmptyFile();
            }
        });
    }

    @Test
    void the_manual_links_to_the_javadoc_of_each_public_package() throws IOException {
        terminal.launch("bin/millrace docs --out site");

        assertThat(terminal.resolve("site/streams/libraries.html"))
                .content()
                .contains("href=\"../javadoc/dev/millrace/streams/kstream/package-summary.html\"")
                .doesNotContain("/src/main/java/");
        assertThat(terminal.resolve("site/javadoc/dev/millrace/streams/runtime"))
                .doesNotExist();
    }

    /** Maven hides such a library from each project that lacks the repository of the download. */
    private void markAsDownloadedByAnotherProject(Path local) throws IOException {
        String library = "dev/millrace/millrace-streams-dsl/";
        String version =
                terminal.resolve("package/repository/" + library).toFile().list()[0];
        Files.writeString(
                Files.createDirectories(local.resolve(library + version)).resolve("_remote.repositories"),
                "millrace-streams-dsl-" + version + ".jar>other=\n");
    }

    /** Links to the other groups in this build's local repository, which saves their download. */
    private Path localRepositoryWithoutMillrace() throws IOException {
        Path local = Files.createDirectory(terminal.resolve("local-repository"));
        try (var groups = Files.list(Path.of(System.getProperty("millrace.local.repository")))) {
            for (Path group : groups.filter(path -> !path.endsWith("dev")).toList()) {
                Files.createSymbolicLink(local.resolve(group.getFileName()), group);
            }
        }
        return local;
    }
}
