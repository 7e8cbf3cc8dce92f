package dev.millrace.cli.starter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExampleTest {

    @TempDir
    Path folder;

    private Path home;

    @BeforeEach
    void unpack(@TempDir Path programs) throws IOException {
        home = programs.resolve("R&D <new>");
        Files.createDirectories(home.resolve("repository/dev/millrace/millrace-streams-dsl/1.2.3"));
    }

    @ParameterizedTest
    @CsvSource({"my-orders, my-orders", "2026, 2026", "a & b (old), a-b-old", "shop/., shop", "+++, sales"})
    void the_pom_names_the_folder_and_the_package(String name, String artifact) {
        Example.withMaven(folder.resolve(name), home).write();

        assertThat(folder.resolve(name).resolve("pom.xml"))
                .content()
                .contains("<artifactId>" + artifact + "<", "R&amp;D &lt;new&gt;</millrace.home>", ">1.2.3<");
    }

    @Test
    void a_failure_leaves_no_file_or_folder() throws IOException {
        Files.createFile(Files.createDirectories(folder.resolve("job/src")).resolve("test"));

        assertThatThrownBy(Example.withMaven(folder, home)::write).hasMessageContaining("can't be written");

        assertThat(folder.toFile().list()).containsExactly("job");
        assertThat(folder.resolve("job/src/main")).doesNotExist();
    }

    @Test
    void an_existing_gitignore_stays() throws IOException {
        Path own = Files.writeString(folder.resolve(".gitignore"), "*.log");

        Example.withMaven(folder, home).write();

        assertThat(own).hasContent("*.log");
    }

    @Test
    void a_checkout_without_its_package_names_the_build() throws IOException {
        Files.createFile(Files.createDirectory(home.resolve("distribution")).resolve("pom.xml"));

        assertThatThrownBy(() -> Example.withMaven(folder, home)).hasMessageContaining("-DskipTests package");
    }
}
