package dev.millrace.streams.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.streams.errors.StreamsException;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessIdentityTest {

    @TempDir
    Path folder;

    /** Prints its identity and holds it until its input ends. */
    static final class Holder {

        private Holder() {}

        public static void main(String[] args) throws IOException {
            try (ProcessIdentity identity = ProcessIdentity.take(Path.of(args[0]), "app")) {
                System.out.println(identity.id());
                while (System.in.read() >= 0) {
                    // Holds the identity.
                }
            }
        }
    }

    private record Started(Process process, String id) {

        static Started in(Path folder) throws IOException {
            Process process = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-Xmx64m",
                            "-XX:+UseSerialGC",
                            "-cp",
                            System.getProperty("java.class.path"),
                            Holder.class.getName(),
                            folder.toString())
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            BufferedReader out = process.inputReader();
            return new Started(process, out.readLine());
        }

        void end() throws IOException, InterruptedException {
            process.getOutputStream().close();
            process.waitFor();
        }
    }

    @Test
    void two_processes_on_one_directory_have_two_identities() throws IOException, InterruptedException {
        try (ProcessIdentity own = ProcessIdentity.take(folder, "app");
                ProcessIdentity second = ProcessIdentity.take(folder, "app")) {
            Started other = Started.in(folder);
            Started another = Started.in(folder);
            other.end();
            another.end();
            assertThat(List.of(own.id(), second.id(), other.id(), another.id())).doesNotHaveDuplicates();
        }
    }

    @Test
    void an_identity_goes_to_the_next_process_once_its_holder_has_ended() throws IOException, InterruptedException {
        Started first = Started.in(folder);
        first.end();
        try (ProcessIdentity next = ProcessIdentity.take(folder, "app")) {
            assertThat(next.id()).isEqualTo(first.id());
        }
    }

    @Test
    void is_the_same_after_a_restart() {
        String first;
        try (ProcessIdentity identity = ProcessIdentity.take(folder, "app")) {
            first = identity.id();
        }
        try (ProcessIdentity identity = ProcessIdentity.take(folder, "app")) {
            assertThat(identity.id()).isEqualTo(first);
        }
    }

    @Test
    void is_not_shared_with_a_living_process() {
        try (ProcessIdentity one = ProcessIdentity.take(folder, "app");
                ProcessIdentity other = ProcessIdentity.take(folder, "app")) {
            assertThat(other.id()).isNotEqualTo(one.id());
        }
    }

    @Test
    void is_not_shared_between_applications() {
        try (ProcessIdentity one = ProcessIdentity.take(folder, "one");
                ProcessIdentity other = ProcessIdentity.take(folder, "other")) {
            assertThat(other.id()).isNotEqualTo(one.id());
        }
    }

    @Test
    void needs_a_directory_that_can_be_written_to() throws IOException {
        Path file = Files.createFile(folder.resolve("file"));
        assertThatThrownBy(() -> ProcessIdentity.take(file, "app"))
                .isInstanceOf(StreamsException.class)
                .hasMessageContaining("state.dir");
    }
}
