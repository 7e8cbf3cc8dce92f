package dev.millrace.cli.run;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Opens an address in the user's browser. Java's Desktop class would load a window toolkit. */
public final class WebBrowser {

    /** Starts a program outside the terminal's process group, so that Ctrl-C does not close the browser. */
    private static final Path SETSID = Path.of("/usr/bin/setsid");

    private WebBrowser() {}

    /**
     * Starts the program in {@code BROWSER}, or else the system's, without waiting for it.
     *
     * @param onFailure runs on any thread if the program is missing or fails
     * @return completes when the program has ended
     */
    public static CompletableFuture<Void> open(String url, Runnable onFailure) {
        List<String> command = new ArrayList<>(Files.isExecutable(SETSID) ? List.of(SETSID.toString()) : List.of());
        String chosen = System.getenv().getOrDefault("BROWSER", "");
        command.add(!chosen.isBlank() ? chosen : System.getProperty("os.name").startsWith("Mac") ? "open" : "xdg-open");
        command.add(url);
        try {
            Process opener = new ProcessBuilder(command)
                    .redirectOutput(Redirect.DISCARD)
                    .redirectError(Redirect.DISCARD)
                    .start();
            opener.getOutputStream().close();
            return opener.onExit().thenAccept(ended -> {
                if (ended.exitValue() != 0) {
                    onFailure.run();
                }
            });
        } catch (IOException e) {
            onFailure.run();
            return CompletableFuture.completedFuture(null);
        }
    }
}
