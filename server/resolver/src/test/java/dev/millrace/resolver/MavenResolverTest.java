package dev.millrace.resolver;

import static dev.millrace.resolver.FolderRepository.coordinates;
import static dev.millrace.resolver.FolderRepository.dependencies;
import static dev.millrace.resolver.FolderRepository.dependency;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.BasicAuthenticator;
import com.sun.net.httpserver.HttpServer;
import dev.millrace.cli.plugin.Coordinates;
import dev.millrace.cli.plugin.Installer;
import dev.millrace.cli.plugin.Installer.OtherVersions;
import dev.millrace.cli.plugin.LibraryCache;
import dev.millrace.cli.plugin.ListedPlugin;
import dev.millrace.cli.plugin.PluginFolder;
import dev.millrace.cli.plugin.PluginList;
import dev.millrace.cli.plugin.Resolver;
import dev.millrace.connect.plugin.Plugins;
import dev.millrace.rows.contract.Library;
import dev.millrace.server.UserError;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.connect.transforms.Transformation;
import org.assertj.core.api.AbstractStringAssert;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class MavenResolverTest {

    private static final String DRIVERS = "META-INF/services/java.sql.Driver";

    private final List<String> progress = new CopyOnWriteArrayList<>();
    private FolderRepository repository;
    private List<String> repositories;
    private Path settings;
    private Path plugins;

    @BeforeEach
    void createFolders(@TempDir Path folder) throws IOException {
        repository = new FolderRepository(Files.createDirectory(folder.resolve("dépôt 1")));
        repositories = List.of(repository.folder().toUri().toString());
        settings = Files.writeString(folder.resolve("settings.xml"), "<settings/>");
        plugins = folder.resolve("plugins");
    }

    private void plugin(String name, String elements) throws IOException {
        repository.service(name, elements, Transformation.class, Unchanged.class);
    }

    private Installer.Outcome install(String name, OtherVersions others) throws IOException {
        var request = new Resolver.Request(Coordinates.parse("test:" + name).orElseThrow(), repositories, settings);
        return new Installer(new MavenResolver(), new PluginFolder(plugins), progress::add).install(request, others);
    }

    private Installer.Outcome install(String name) throws IOException {
        return install(name, OtherVersions.REFUSE);
    }

    private AbstractStringAssert<?> refusal(String name) {
        AbstractStringAssert<?> message = assertThatThrownBy(() -> install(name))
                .isInstanceOf(UserError.class)
                .message();
        assertThat(plugins).doesNotExist();
        return message;
    }

    private Plugins discover() {
        return Plugins.discover(
                List.of(plugins.toString()), "hybrid_warn", getClass().getClassLoader());
    }

    @Test
    void installs_the_runtime_class_path_without_the_libraries_of_the_worker() throws IOException {
        String pom = "<packaging>pom</packaging>";
        repository.library(
                "bom:1",
                pom + "<dependencyManagement>" + dependencies(dependency("a:2", ""), dependency("deep:2", ""))
                        + "</dependencyManagement>");
        repository.library(
                "parent:1",
                pom + "<dependencyManagement>"
                        + dependencies(dependency("bom:1", "<type>pom</type><scope>import</scope>"))
                        + "</dependencyManagement>" + dependencies(dependency("other:a:2", "<scope>runtime</scope>")));
        repository.library("a:2", dependencies(dependency("deep:1", ""), dependency("org.slf4j:slf4j-api:1", "")));
        repository.library("other:a:2", "");
        repository.library("b:1", dependencies(dependency("excluded:1", "")));
        repository.library("deep:2", "");
        plugin(
                "p:1",
                "<parent>" + coordinates("parent:1") + "</parent>"
                        + dependencies(
                                dependency("a:managed", ""),
                                dependency(
                                        "b:1",
                                        "<exclusions><exclusion>" + coordinates("excluded:managed")
                                                + "</exclusion></exclusions>"),
                                dependency("org.apache.kafka:connect-api:1", ""),
                                dependency("junit:1", "<scope>test</scope>"),
                                dependency("servlet:1", "<scope>provided</scope>"),
                                dependency("extra:1", "<optional>true</optional>")));

        assertThat(install("p:1").classes()).containsExactly(Unchanged.class.getName());

        assertThat(plugins.toFile().list()).containsExactly("p-1");
        assertThat(plugins.resolve("p-1").toFile().list())
                .containsExactlyInAnyOrder("artifact.txt", "p-1.jar", "a-2.jar", "deep-2.jar", "b-1.jar", "4-a-2.jar");
        assertThat(progress).anyMatch(line -> line.startsWith("Downloaded and checked deep-2.jar"));
        try (Plugins found = discover()) {
            assertThat(PluginList.of(found))
                    .last()
                    .isEqualTo(new ListedPlugin(
                            Unchanged.class.getName(),
                            "transformation",
                            "1",
                            false,
                            plugins.resolve("p-1").toString(),
                            "test:p:1"));
        }
    }

    @Test
    void the_same_version_again_needs_no_repository() throws IOException {
        plugin("p:1", "");
        install("p:1");
        Files.delete(repository.file("p:1", "jar"));
        assertThat(install("p:1").installed()).isFalse();
    }

    @Test
    void another_version_needs_a_choice() throws IOException {
        for (String name : List.of("p:1", "p:2", "p:3")) {
            plugin(name, "");
        }
        install("p:1");
        assertThatThrownBy(() -> install("p:2")).hasMessageContaining("test:p:1 is installed in");
        install("p:2", OtherVersions.KEEP);
        assertThatThrownBy(() -> install("p:4", OtherVersions.REPLACE)).isInstanceOf(UserError.class);
        assertThat(plugins.toFile().list()).containsExactlyInAnyOrder("p-1", "p-2");
        assertThat(install("p:3", OtherVersions.REPLACE).removed()).containsExactly("test:p:1", "test:p:2");
        assertThat(plugins.toFile().list()).containsExactly("p-3");
    }

    @Test
    void a_driver_reaches_the_plugins_that_have_drivers() throws IOException {
        repository.publish("driver:1", "", Map.of(DRIVERS, "x.Driver # new".getBytes(UTF_8), "x.txt", new byte[0]));
        repository.publish("own:1", "", Map.of(DRIVERS, "own.Driver".getBytes(UTF_8)));
        plugin("p:1", "");
        plugin("p:2", dependencies(dependency("own:1", "")));
        assertThat(install("driver:1").classes()).containsExactly("x.Driver");
        install("p:1");
        try (Plugins found = discover()) {
            assertThat(found.findAny("Unchanged").loader().getResource("x.txt")).isNull();
        }
        install("p:2", OtherVersions.REPLACE);
        try (Plugins found = discover()) {
            assertThat(found.findAny("Unchanged").loader().getResource("x.txt")).isNotNull();
            assertThat(PluginList.of(found)).extracting(ListedPlugin::artifact).contains("test:driver:1");
        }
    }

    @Test
    void an_unfinished_folder_is_no_plugin() throws IOException {
        plugin("p:1", "");
        Files.move(Path.of(install("p:1").folder()), plugins.resolve(".unfinished-1"));
        try (Plugins found = discover()) {
            assertThat(PluginList.of(found)).allMatch(ListedPlugin::bundled);
        }
    }

    @Test
    void refuses_an_artifact_without_a_plugin() throws IOException {
        repository.library("a:1", "");
        refusal("a:1").startsWith("test:a:1 has no connector");
    }

    @Test
    void refuses_a_dependency_whose_strongest_checksum_is_wrong() throws IOException {
        plugin("p:1", dependencies(dependency("a:1", "")));
        repository.library("a:1", "");
        Files.writeString(repository.file("a:1", "jar.sha256"), "ab".repeat(32));
        refusal("p:1").startsWith("the jar of test:a:1 in file:").contains(", not abab");
    }

    @Test
    void refuses_a_parent_without_a_checksum() throws IOException {
        repository.library("parent:1", "<packaging>pom</packaging>");
        plugin("p:1", "<parent>" + coordinates("parent:1") + "</parent>");
        Files.delete(repository.file("parent:1", "pom.sha1"));
        refusal("p:1").startsWith("the POM of test:parent:1").contains("has no checksum");
    }

    @Test
    void refuses_a_dependency_without_a_pom() throws IOException {
        plugin("p:1", dependencies(dependency("a:1", "")));
        repository.library("a:1", "");
        Files.delete(repository.file("a:1", "pom"));
        refusal("p:1").startsWith("the POM of test:a:1 is not in file:").endsWith("--repository");
    }

    @Test
    void names_the_line_of_invalid_settings_without_quoting_them() throws IOException {
        Files.writeString(settings, "<settings>\n<servers><server><password>sesame</passwor>");
        refusal("p:1").startsWith(settings + ":2: ").doesNotContain("sesame");
    }

    @Nested
    class OnAServerWithALogin {

        private HttpServer server;
        private String address;

        @BeforeEach
        void start() throws IOException {
            plugin("p:1", "");
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.createContext("/", exchange -> {
                        Path file = Path.of(
                                repository.folder() + exchange.getRequestURI().getPath());
                        try (exchange) {
                            if (Files.isRegularFile(file)) {
                                exchange.sendResponseHeaders(200, Files.size(file));
                                Files.copy(file, exchange.getResponseBody());
                            } else {
                                exchange.sendResponseHeaders(404, -1);
                            }
                        }
                    })
                    .setAuthenticator(new BasicAuthenticator("maven") {
                        @Override
                        public boolean checkCredentials(String user, String password) {
                            return user.equals("etl") && password.equals("open@sesame");
                        }
                    });
            server.start();
            address = "127.0.0.1:" + server.getAddress().getPort();
        }

        @AfterEach
        void stop() {
            server.stop(0);
        }

        @Test
        void the_default_is_the_mirror_of_the_settings() throws IOException {
            Files.writeString(settings, """
                    <settings>
                      <mirrors><mirror><id>own</id><mirrorOf>*</mirrorOf><url>http://ADDRESS</url></mirror></mirrors>
                      <servers><server><id>own</id><username>etl</username><password>open@sesame</password></server></servers>
                    </settings>""".replace("ADDRESS", address));
            repositories = List.of();
            assertThat(install("p:1").installed()).isTrue();
            plugin("q:1", "");
            repositories = List.of("own::http://" + address);
            assertThat(install("q:1").installed()).isTrue();
        }

        @Test
        void a_url_may_have_the_login() throws IOException {
            repositories = List.of("http://etl:open%40sesame@" + address);
            assertThat(install("p:1").installed()).isTrue();
        }

        @Test
        void a_wrong_password_is_not_printed() {
            repositories = List.of("http://etl:barley@" + address);
            refusal("p:1").contains("401").doesNotContain("barley");
        }
    }

    private LibraryCache cacheOn(Path local, Path remote) throws IOException {
        Files.writeString(settings, """
                <settings>
                  <localRepository>%s</localRepository>
                  <mirrors><mirror><id>own</id><mirrorOf>*</mirrorOf><url>file://%s</url></mirror></mirrors>
                </settings>""".formatted(local, remote));
        return new LibraryCache(plugins, new MavenResolver(), settings, progress::add);
    }

    @Test
    void a_library_is_fetched_once_from_a_mirror_or_the_local_repository_if_it_has_its_digest(@TempDir Path empty)
            throws Exception {
        repository.library("a:1", "");
        byte[] bytes = Files.readAllBytes(repository.folder().resolve("test/a/1/a-1.jar"));
        var library = new Library(
                "test:a:1",
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes)),
                "A");
        Files.createDirectories(plugins.resolve("unfinished/of-a-killed-process"));

        assertThatThrownBy(() -> cacheOn(empty, empty).fetch(library))
                .hasMessageContainingAll("a-1.jar", plugins.toString());
        assertThatThrownBy(() -> cacheOn(empty, repository.folder()).fetch(new Library("test:a:1", "00", "A")))
                .hasMessageContaining("SHA-256");
        assertThat(plugins.toFile().list()).containsExactly("lock");

        Files.delete(cacheOn(repository.folder(), empty).fetch(library));
        Path jar = cacheOn(empty, repository.folder()).fetch(library);
        assertThat(cacheOn(empty, empty).fetch(library)).isEqualTo(jar).hasBinaryContent(bytes);
    }
}
