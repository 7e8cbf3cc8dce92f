package dev.millrace.cli.command.docs;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.run.WebBrowser;
import dev.millrace.manual.Manual;
import dev.millrace.server.UserError;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.commons.cli.Options;

/** {@code millrace docs}: opens the manual in a browser, or writes it as a site. */
public final class DocsCommand extends Command {

    /** Leads on to the wanted address. The openers of Linux and macOS drop the query and the anchor of a file's URL. */
    private static final String FORWARD = "open.html";

    /** An opener that still runs after this time is the browser itself. */
    private static final int OPENER_SECONDS = 3;

    public DocsCommand() {
        super(
                "docs",
                "[WORD]...",
                "Opens the manual in a browser, without a network. Searches for the words, or opens the page that they name,"
                        + " such as guide/mirror.");
    }

    @Override
    public Options options() {
        return new Options()
                .addOption(
                        Command.valued("out", "FOLDER", "Write the manual there as a static site, and open nothing."));
    }

    @Override
    public boolean takesText() {
        return true;
    }

    @Override
    public int execute(Invocation invocation) throws UsageException {
        Optional<String> out = invocation.value("out");
        String words = String.join(" ", invocation.arguments()).strip();
        if (out.isPresent() && (out.get().isEmpty() || !words.isEmpty())) {
            throw new UsageException("--out writes the whole manual: give it one folder, and no words");
        }
        Manual manual = Manual.ofProcess();
        if (!Files.exists(manual.index())) {
            throw new UserError(manual.index() + " is missing: unpack the whole package");
        }
        if (out.isPresent()) {
            Path folder = invocation.path(out.get());
            SiteFolder.write(manual.site(), folder);
            invocation.out().println("Wrote the manual: open " + folder.resolve("index.html"));
        } else {
            open(manual, words, invocation);
        }
        return 0;
    }

    private static void open(Manual manual, String words, Invocation invocation) {
        String address = manual.address(words)
                .orElse("index.html" + (words.isEmpty() ? "" : "?q=" + URLEncoder.encode(words, UTF_8)));
        Map<String, byte[]> site = new HashMap<>(manual.site());
        site.put(
                FORWARD,
                ("<!doctype html><meta http-equiv=\"refresh\" content=\"0; url=" + address + "\">").getBytes(UTF_8));
        Path folder = cache().resolve("manual").toAbsolutePath();
        SiteFolder.write(site, folder);
        invocation.out().println(folder.toUri() + address);
        invocation.out().flush();
        WebBrowser.open(
                        folder.resolve(FORWARD).toUri().toString(),
                        () -> invocation.progress("no browser could be started: read " + manual.index()
                                + ", or open Help in a server's console, at /console/help/"))
                .completeOnTimeout(null, OPENER_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    private static Path cache() {
        return variable("MILLRACE_CACHE")
                .orElseGet(() -> variable("XDG_CACHE_HOME")
                        .orElse(variable("HOME")
                                .orElse(Path.of(System.getProperty("user.home")))
                                .resolve(".cache"))
                        .resolve("millrace"));
    }

    private static Optional<Path> variable(String name) {
        return Optional.ofNullable(System.getenv(name))
                .filter(path -> !path.isEmpty())
                .map(Path::of);
    }
}
