package dev.millrace.cli.command.users;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.cli.access.BrokerAccess;
import dev.millrace.cli.command.BrokerOptions;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.Prompts;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.secure.ClientFile;
import dev.millrace.cli.secure.Passwords;
import dev.millrace.cli.secure.PrivateFiles;
import dev.millrace.cli.users.ClusterAccounts;
import dev.millrace.operations.cluster.ClusterException;
import dev.millrace.server.UserError;
import java.io.Console;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.cli.Options;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** Gets a password, and gives it to a user. It never comes from an argument, which all users of a machine can read. */
final class NewPassword {

    private static final String FILE = "client-file";
    private static final String STDIN = "password-stdin";
    private static final int BYTES_MAX = 1024;

    private NewPassword() {}

    static Options options() {
        return new Options()
                .addOption(Command.valued(FILE, "FILE", "Write the login to this new file, with a generated password."))
                .addOption(Command.flag(STDIN, "Read the password from standard input."));
    }

    /** Sets the password for these mechanisms, and returns the client file if there is one. */
    static Optional<Path> set(
            Invocation invocation, ClusterAccounts accounts, KafkaPrincipal user, List<ScramMechanism> mechanisms)
            throws UsageException, IOException {
        Optional<Path> file = invocation.value(FILE).map(invocation::path);
        String password = invocation.has(STDIN) ? fromInput() : file.isPresent() ? Passwords.generate() : typed();
        if (password.isEmpty()) {
            throw new UserError("the password is empty: choose another, or generate one with --" + FILE);
        }
        // The file comes first, so that no user gets a password that is written nowhere.
        if (file.isPresent()) {
            write(file.get(), template(invocation).withPassword(user.getName(), mechanisms.get(0), password));
        }
        try {
            accounts.setPassword(user, mechanisms.subList(0, 1), password);
        } catch (ClusterException e) {
            if (file.isPresent() && e.kind() == ClusterException.Kind.REFUSED) {
                Files.delete(file.get());
            }
            throw e;
        }
        accounts.setPassword(user, mechanisms.subList(1, mechanisms.size()), password);
        return file;
    }

    private static ClientFile template(Invocation invocation) throws UsageException {
        BrokerAccess brokers = BrokerOptions.accessOrDefault(invocation);
        if (!brokers.settings().containsKey("sasl.mechanism")) {
            invocation.progress(
                    "note: this command uses no SASL: in the client file, set bootstrap.servers to listeners with SASL");
        }
        return ClientFile.like(brokers.bootstrapServers(), invocation.login().settings());
    }

    private static void write(Path file, String text) {
        try {
            PrivateFiles.create(Map.of(file, text));
        } catch (FileAlreadyExistsException e) {
            throw new UserError(file + " exists: name a new file in --" + FILE, e);
        } catch (IOException e) {
            throw new UserError(file + " can't be written (" + e + "): name another file in --" + FILE, e);
        }
    }

    private static String fromInput() throws IOException {
        byte[] bytes = System.in.readNBytes(BYTES_MAX + 1);
        String expected = "--" + STDIN + " expects one line of at most " + BYTES_MAX + " bytes in UTF-8";
        try {
            String line =
                    UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString().replaceFirst("\\r?\\n\\z", "");
            if (bytes.length > BYTES_MAX || line.chars().anyMatch(Character::isISOControl)) {
                throw new UserError(expected);
            }
            return line;
        } catch (CharacterCodingException e) {
            throw new UserError(expected, e);
        }
    }

    private static String typed() throws UsageException {
        Console terminal = Prompts.terminal()
                .orElseThrow(() -> new UsageException(
                        "no terminal to ask for the password: add --" + FILE + " FILE or --" + STDIN));
        char[] first = terminal.readPassword("New password: ");
        if (first == null || !Arrays.equals(first, terminal.readPassword("Again: "))) {
            throw new UserError("the passwords differ: nothing is changed");
        }
        return new String(first);
    }
}
