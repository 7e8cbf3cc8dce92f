package dev.millrace.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code bin/millrace}, with a JDK and a Maven that are scripts. */
@Tag("long")
class LauncherTest {

    @TempDir
    Path home;

    @BeforeEach
    void install() throws IOException {
        script(
                "jdk/bin/java",
                "exec '" + System.getProperty("java.home") + "/bin/java' -XshowSettings:properties -version");
        Files.writeString(home.resolve("jdk/release"), "JAVA_VERSION=\"25.0.1\"\n");
        for (String file : List.of("millrace", "launcher/archives.sh", "launcher/build.sh", "launcher/steps.sh")) {
            script("bin/" + file, Files.readString(Path.of("../../bin", file)));
        }
    }

    /** A maker in the background would write to the folder while it is removed. */
    @AfterEach
    void awaitMakers() throws IOException, InterruptedException {
        Path lock = home.resolve("cache/lock");
        if (Files.exists(lock)) {
            finish(new ProcessBuilder("flock", lock.toString(), "true").start(), 0);
        }
    }

    private void script(String name, String text) throws IOException {
        Path file = home.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text.startsWith("#!") ? text : "#!/usr/bin/env bash\n" + text + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    private Process start(Map<String, String> environment, String... arguments) throws IOException {
        var builder = new ProcessBuilder(home.resolve("bin/millrace").toString()).redirectErrorStream(true);
        builder.command().addAll(List.of(arguments));
        builder.environment().keySet().removeIf(name -> name.startsWith("LC_") || name.equals("LANG"));
        builder.environment().put("MILLRACE_JAVA_HOME", home.resolve("jdk").toString());
        builder.environment().put("MILLRACE_CACHE", home.resolve("cache").toString());
        builder.environment().putAll(environment);
        return builder.start();
    }

    private String launch(Map<String, String> environment, String... arguments)
            throws IOException, InterruptedException {
        return finish(start(environment, arguments), 0);
    }

    private static String finish(Process launcher, int status) throws IOException, InterruptedException {
        String output = new String(launcher.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(launcher.waitFor()).as(output).isEqualTo(status);
        return output;
    }

    @Test
    void file_names_have_letters_beyond_ASCII_in_every_locale() throws IOException, InterruptedException {
        Files.createFile(Files.createDirectory(home.resolve("lib")).resolve("program.jar"));
        for (Map<String, String> locale : List.<Map<String, String>>of(
                Map.of(), Map.of("LANG", "C"), Map.of("LC_ALL", "POSIX"), Map.of("LANG", "C.UTF-8"))) {
            assertThat(launch(locale)).as(locale.toString()).contains("sun.jnu.encoding = UTF-8");
        }
    }

    @Test
    void refuses_the_package_of_another_platform() throws IOException, InterruptedException {
        Files.writeString(home.resolve("PLATFORM"), "macos-aarch64\n");
        Files.writeString(
                home.resolve("jdk/release"), "JAVA_VERSION=\"25.0.1\"\nOS_ARCH=\"aarch64\"\nOS_NAME=\"Linux\"\n");

        assertThat(finish(start(Map.of()), 1)).contains("this package is for macos-aarch64", "is for linux-aarch64");
    }

    @Test
    void builds_again_after_an_edit_during_a_build_and_after_a_removal() throws IOException, InterruptedException {
        Files.writeString(home.resolve("pom.xml"), "<project/>");
        Files.createDirectories(home.resolve("server/src/main"));
        script("path/mvn", """
                #!/usr/bin/env bash
                mkdir -p server/target/lib
                touch server/target/lib/program.jar
                echo build >>builds
                touch begun
                while [ ! server/src/main/A.java -nt begun ] && [ "$(wc -l <builds)" = 1 ]; do
                  echo edited >server/src/main/A.java
                done
                """);
        Map<String, String> path = Map.of("PATH", home.resolve("path") + ":" + System.getenv("PATH"));
        launch(path);
        launch(path);
        launch(path);
        assertThat(home.resolve("builds")).hasContent("build\nbuild");
        Files.delete(home.resolve("server/src/main/A.java"));
        launch(path);
        launch(path);
        assertThat(home.resolve("builds")).hasContent("build\nbuild\nbuild");
    }

    @Test
    void the_first_start_has_the_plugins_that_it_has_built() throws IOException, InterruptedException {
        script("jdk/bin/java", "echo \"$@\"");
        Files.writeString(home.resolve("pom.xml"), "<project/>");
        script(
                "path/mvn",
                "mkdir -p server/target/lib connectors/csv/target/plugins && touch server/target/lib/program.jar");
        assertThat(launch(Map.of("PATH", home.resolve("path") + ":" + System.getenv("PATH"))))
                .contains("-Dmillrace.plugin.path=" + home.toRealPath().resolve("connectors/csv/target/plugins"));
    }

    /** Ends a launcher when its step has written the id of a child process to a FIFO. Returns that child. */
    private ProcessHandle interrupt(Map<String, String> environment, String... arguments)
            throws IOException, InterruptedException {
        Path fifo = fifo("child");
        Process launcher = start(environment, arguments);
        ProcessHandle child = processes(fifo).get(0);
        launcher.toHandle().destroy();
        finish(launcher, 128 + 15);
        return child;
    }

    private Path fifo(String name) throws IOException, InterruptedException {
        Path fifo = home.resolve(name);
        assertThat(new ProcessBuilder("mkfifo", fifo.toString()).start().waitFor())
                .isZero();
        return fifo;
    }

    /** Waits for a line with the ids of processes. */
    private static List<ProcessHandle> processes(Path fifo) throws IOException {
        try (var ids = Files.newBufferedReader(fifo)) {
            return Stream.of(ids.readLine().split(" "))
                    .map(id -> ProcessHandle.of(Long.parseLong(id)).orElseThrow())
                    .toList();
        }
    }

    /** An ended process has no command, also before its parent has collected it. */
    private static void awaitEnd(ProcessHandle process) {
        await().until(() -> process.info().command().isEmpty());
    }

    @Nested
    class in_a_build {

        private Map<String, String> maven(String text) throws IOException {
            script("jdk/bin/java", "true");
            Files.writeString(home.resolve("pom.xml"), "<project/>");
            script("path/mvn", "mkdir -p server/target/lib && touch server/target/lib/program.jar\n" + text);
            return Map.of("PATH", home.resolve("path") + ":" + System.getenv("PATH"));
        }

        @Test
        void shows_the_module_the_downloads_and_the_time() throws IOException, InterruptedException {
            String output = launch(maven("""
                    echo '[INFO] Building Millrace log 0.1.0-SNAPSHOT                     [2/24]'
                    echo '[INFO] Downloaded from central: a.jar'
                    echo '[INFO] Building jar: log.jar'
                    """));

            assertThat(output)
                    .containsPattern("millrace: \\d+:\\d\\d module 2 of 24, Millrace log")
                    .doesNotContain("\r", "log.jar");
        }

        @Test
        void shows_the_errors_of_a_failure() throws IOException, InterruptedException {
            Map<String, String> path =
                    maven("echo '[ERROR] A.java: no symbol'; yes '[INFO] SKIPPED' | head -n 50; exit 1");

            assertThat(finish(start(path), 1)).contains("[ERROR] A.java: no symbol", "the build failed");
            assertThat(home.resolve("server/target/built")).doesNotExist();
        }

        @Test
        void a_signal_leaves_no_process_and_no_half_written_file() throws IOException, InterruptedException {
            ProcessHandle child = interrupt(maven("""
                    mkdir -p log/target
                    until [ log/target/log.jar -nt server/target/built.new ]; do echo half >log/target/log.jar; done
                    sleep 600 &
                    echo $! >child
                    wait
                    """));

            awaitEnd(child);
            assertThat(home.resolve("log/target")).isEmptyDirectory();
            assertThat(home.resolve("server/target/lib")).doesNotExist();
            assertThat(home.resolve("server/target/built")).doesNotExist();
        }
    }

    @Nested
    class with_archives {

        private static final String OF_RUN = "trained by warm-up --pipeline\n";
        private static final String OF_SERVER = "trained by dev.millrace.server.Main warm-up\n";

        private Path jar;

        @BeforeEach
        void installPackage() throws IOException {
            jar = Files.createFile(Files.createDirectory(home.resolve("lib")).resolve("program.jar"));
            java("");
        }

        @Test
        void a_run_with_a_small_heap_begins_with_room_for_the_objects_of_its_archive()
                throws IOException, InterruptedException {
            launch(Map.of(), "--version");
            script("jdk/bin/java", "printf '%s\\n' \"$@\" | grep -e -Xms | tail -n 1");

            assertThat(launch(Map.of("MILLRACE_HEAP", "256m"), "run")).isEqualTo("-Xms32m\n");
        }

        /** Installs a Java that writes its arguments to the archive in a training, and else prints the archive. */
        private void java(String inTraining) throws IOException {
            script("jdk/bin/java", """
                    cd '%s'
                    for option; do
                      case $option in
                        -XX:AOTCacheOutput=*)
                          echo training >>trainings
                          echo "trained by ${*: -3:2}" >"${option#*=}"
                          %s ;;
                        -XX:AOTCache=*) cat "${option#*=}" ;;
                      esac
                    done
                    """.formatted(home, inTraining));
        }

        private int trainings() throws IOException {
            return Files.readAllLines(home.resolve("trainings")).size();
        }

        /** Runs a command, and waits for the archive that it has made for later ones. */
        private String launchAndTrain(String command) throws IOException, InterruptedException {
            String output = launch(Map.of(), command);
            awaitMakers();
            return output;
        }

        @Test
        void a_run_and_a_server_each_make_their_own_once() throws IOException, InterruptedException {
            launchAndTrain("run");
            assertThat(launchAndTrain("run")).isEqualTo(OF_RUN);
            assertThat(trainings()).isEqualTo(1);
            launchAndTrain("server");
            assertThat(launchAndTrain("server")).isEqualTo(OF_SERVER);
            assertThat(trainings()).isEqualTo(2);
        }

        @Test
        void commands_end_and_close_their_pipes_while_one_maker_works() throws IOException, InterruptedException {
            Path gate = fifo("gate");
            java("nice >priority; cat gate >>\"${option#*=}\"");
            // The pipe is open under a further number too.
            script(
                    "piped",
                    "cd '" + home + "'; MILLRACE_JAVA_HOME=$PWD/jdk MILLRACE_CACHE=cache bin/millrace run 5>&1 | cat");

            assertThat(finish(new ProcessBuilder(home + "/piped").start(), 0)).isEmpty();
            try (var rest = Files.newBufferedWriter(gate)) {
                assertThat(launch(Map.of(), "run")).as("a part of the archive").isEmpty();
                rest.write("whole\n");
            }
            awaitMakers();

            assertThat(launch(Map.of(), "run")).isEqualTo(OF_RUN + "whole\n");
            assertThat(trainings()).isEqualTo(1);
            assertThat(Integer.parseInt(
                            Files.readString(home.resolve("priority")).strip()))
                    .isPositive();
        }

        @Test
        void the_version_waits_for_a_maker_and_makes_the_rest() throws IOException, InterruptedException {
            Path gate = fifo("gate");
            java("[[ $* != *--pipeline* ]] || cat gate");
            launch(Map.of(), "run");
            Process version;
            try (var held = Files.newBufferedWriter(gate)) {
                version = start(Map.of(), "--version");
                assertThat(new String(version.getInputStream().readNBytes(17), StandardCharsets.UTF_8))
                        .isEqualTo("millrace: waiting");
            }

            assertThat(finish(version, 0)).contains("(server broker)").endsWith(OF_SERVER);
            assertThat(launch(Map.of(), "run")).isEqualTo(OF_RUN);
            assertThat(launch(Map.of(), "cluster")).isEqualTo("trained by --roles broker,controller\n");
            assertThat(trainings()).isEqualTo(3);
        }

        @Test
        void a_jar_with_another_time_gets_a_new_one_in_its_place() throws IOException, InterruptedException {
            launchAndTrain("run");
            for (String time : List.of("2001-01-01T00:00:00Z", "2037-01-01T00:00:00Z")) {
                Files.setLastModifiedTime(jar, FileTime.from(Instant.parse(time)));
                launchAndTrain("run");
                assertThat(launchAndTrain("run")).isEqualTo(OF_RUN);
            }
            assertThat(trainings()).isEqualTo(3);
            assertThat(cached()).hasSize(1);
        }

        @Test
        void a_package_that_replaces_another_with_the_same_time_never_gets_its_archive()
                throws IOException, InterruptedException {
            launchAndTrain("run");
            FileTime time = Files.getLastModifiedTime(jar);
            Files.setLastModifiedTime(Files.writeString(jar, "the next release"), time);

            assertThat(launchAndTrain("run")).isEmpty();
            assertThat(launchAndTrain("run")).isEqualTo(OF_RUN);
            assertThat(cached()).hasSize(1);
        }

        @Test
        void a_maker_removes_the_archives_that_are_long_unused() throws IOException, InterruptedException {
            Path cache = Files.createDirectory(home.resolve("cache"));
            for (String name : List.of("21-1-run.jsa", "25-2-run.aot", "app.jsa")) {
                Files.setAttribute(
                        Files.createFile(cache.resolve(name)), "lastAccessTime", FileTime.from(Instant.EPOCH));
            }
            Path used = Files.createFile(cache.resolve("25-3-run.aot"));

            launchAndTrain("run");

            assertThat(cached()).hasSize(3).contains(used, cache.resolve("app.jsa"));
        }

        @Test
        void a_run_whose_training_fails_has_that_of_the_server() throws IOException, InterruptedException {
            java("[[ $* != *--pipeline* ]] || exit 1");

            launchAndTrain("run");
            launchAndTrain("run");

            assertThat(launchAndTrain("run")).isEqualTo(OF_SERVER);
            assertThat(trainings()).isEqualTo(2);
            assertThat(launch(Map.of(), "--version")).contains("could not be made");
        }

        @Test
        void a_failed_training_is_repeated_later() throws IOException, InterruptedException {
            java("exit 1");
            launchAndTrain("run");
            java("");
            Files.setLastModifiedTime(cached().get(0), FileTime.from(Instant.EPOCH));

            launchAndTrain("run");

            assertThat(launch(Map.of(), "run")).isEqualTo(OF_RUN);
            assertThat(cached()).hasSize(1);
        }

        @Test
        void the_next_maker_removes_the_files_of_a_killed_one() throws IOException, InterruptedException {
            Path fifo = fifo("child");
            java("echo $PPID $$ >child; exec sleep 600");
            launch(Map.of(), "run");
            for (ProcessHandle process : processes(fifo)) {
                process.destroyForcibly();
            }
            java("");

            awaitMakers();

            launchAndTrain("run");

            assertThat(launch(Map.of(), "run")).isEqualTo(OF_RUN);
            assertThat(cached()).hasSize(1);
        }

        @Test
        void a_signal_leaves_no_process_and_no_file() throws IOException, InterruptedException {
            java("[[ $* != *--pipeline* ]] || { sleep 600 & echo $! >child; wait; }");

            awaitEnd(interrupt(Map.of(), "--version"));
            assertThat(cached()).isEmpty();
        }

        @Test
        void a_command_runs_without_one_when_the_cache_cannot_be_written() throws IOException, InterruptedException {
            for (String command : List.of("run", "--version")) {
                assertThat(launch(Map.of("MILLRACE_CACHE", jar + "/cache"), command))
                        .isEmpty();
            }
        }

        private List<Path> cached() throws IOException {
            try (Stream<Path> files = Files.list(home.resolve("cache"))) {
                return files.filter(file -> !file.endsWith("lock")).toList();
            }
        }
    }
}
