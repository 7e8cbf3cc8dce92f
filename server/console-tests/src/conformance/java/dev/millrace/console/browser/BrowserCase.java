package dev.millrace.console.browser;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The base of the console's tests. All classes share one server and one browser, so each test needs names of its own. */
@Tag("long")
abstract class BrowserCase {

    /** For names, records and errors. Each test ends with a check that it has not become an element. */
    static final String HOSTILE = "<img id=hostile src=x onerror=alert(1)>";

    /** Has the server's data and log, and a screenshot of each failed test. */
    static Path folder;

    static Server server;
    static Browser browser;

    @RegisterExtension
    static final AfterTestExecutionCallback SCREENSHOT = test -> {
        if (test.getExecutionException().isPresent()) {
            browser.screenshot(folder.resolve(test.getRequiredTestMethod().getName() + ".png"));
        }
    };

    @BeforeAll
    static void startOnce() throws IOException {
        if (server == null) {
            folder = Files.createTempDirectory(Files.createDirectories(Path.of("target")), "browser-");
            server = closedAtExit(new Server(folder));
        }
        if (browser == null) {
            browser = closedAtExit(new Browser(server.url(), folder.resolve("downloads")));
        }
    }

    private static <T extends AutoCloseable> T closedAtExit(T resource) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            try {
                resource.close();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }));
        return resource;
    }

    @AfterEach
    void checkThePage() {
        browser.finishTest();
    }
}
