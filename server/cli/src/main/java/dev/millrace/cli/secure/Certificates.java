package dev.millrace.cli.secure;

import static org.apache.kafka.common.config.SslConfigs.SSL_TRUSTSTORE_CERTIFICATES_CONFIG;

import dev.millrace.server.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Lists and renews the certificates of a folder, and replaces its authority. The files are the only state, and each is replaced in
 * one step, so the same call completes an interrupted one.
 */
public final class Certificates {

    private static final String NEXT_AUTHORITY_KEY = "ca-next-key.pem";

    /** @param expires in ISO 8601 */
    public record Entry(String file, String subject, List<String> hosts, String expires) {}

    private final SecureFolder folder;
    private final Authority authority;
    private final Path nextKey;

    public Certificates(SecureFolder folder) throws IOException {
        this.folder = folder;
        this.authority = folder.authority();
        this.nextKey = folder.path().resolve(NEXT_AUTHORITY_KEY);
    }

    public List<Entry> list() throws IOException {
        List<Path> files = new ArrayList<>(List.of(folder.path().resolve(SecureFolder.AUTHORITY_KEY)));
        if (Files.exists(nextKey)) {
            files.add(nextKey);
        }
        files.addAll(issued());
        List<Entry> entries = new ArrayList<>();
        for (Path file : files) {
            Credential credential = Pem.read(file);
            entries.add(new Entry(
                    file.toString(),
                    credential.toString(),
                    credential.hosts(),
                    credential.expiry().toString()));
        }
        return entries;
    }

    private List<Path> issued() throws IOException {
        List<Path> files = new ArrayList<>();
        folder.nodes().forEach(node -> files.add(nodeKey(node)));
        folder.clients().forEach(client -> files.add(folder.clientKey(client)));
        return files;
    }

    private Path nodeKey(SecuredNode node) {
        return folder.node(node.id()).resolve(SecureFolder.NODE_KEY);
    }

    /** Gives nodes and clients new keys and certificates, and returns the changed files. */
    public List<Path> renew(List<SecuredNode> nodes, List<String> clients, int days) throws IOException {
        return replace(renewals(authority, nodes, clients, days));
    }

    private Map<Path, String> renewals(Authority issuer, List<SecuredNode> nodes, List<String> clients, int days)
            throws IOException {
        Map<Path, String> files = new LinkedHashMap<>();
        for (SecuredNode node : nodes) {
            files.put(nodeKey(node), Pem.of(issuer.issueNode(node.id(), node.hosts(), days)));
        }
        for (String client : clients) {
            Credential credential = issuer.issueClient(client, days);
            files.put(folder.clientKey(client), Pem.of(credential));
            Path file = folder.clientFile(client);
            if (Files.exists(file)) {
                files.put(file, PropertiesText.with(SecureFolder.read(file), ClientFile.keyStore(credential)));
            }
        }
        return files;
    }

    /** Returns the step of a rotation that comes next; empty if none is under way. */
    public Optional<String> nextStep() throws IOException {
        if (Files.exists(nextKey)) {
            return Optional.of("issue");
        }
        return SecureFolder.read(folder.path().resolve(SecureFolder.TRUSTED)).equals(authority.certificate())
                ? Optional.empty()
                : Optional.of("retire");
    }

    /** The first step of a rotation: creates the next authority, and trusts both. */
    public List<Path> trustNext() throws IOException {
        if (nextStep().equals(Optional.of("retire"))) {
            throw new UserError("the former authority is still trusted: first run 'millrace secure rotate retire'");
        }
        if (!Files.exists(nextKey)) {
            PrivateFiles.create(Map.of(nextKey, Pem.of(Authority.create().credential())));
        }
        return replace(trusting(authority.certificate() + next().certificate()));
    }

    /** The second step: renews all certificates with the next authority, whose key replaces the former one. */
    public List<Path> issueByNext(int days) throws IOException {
        if (!Files.exists(nextKey)
                || !trusting(authority.certificate() + next().certificate()).isEmpty()) {
            throw new UserError(
                    "no new authority is trusted in " + folder.path() + ": first run 'millrace secure rotate trust'");
        }
        List<Path> changed = replace(renewals(next(), folder.nodes(), folder.clients(), days));
        Files.move(nextKey, folder.path().resolve(SecureFolder.AUTHORITY_KEY), StandardCopyOption.ATOMIC_MOVE);
        return changed;
    }

    /** The third step: trusts only the present authority. */
    public List<Path> retireFormer() throws IOException {
        if (Files.exists(nextKey)) {
            throw new UserError(
                    "the certificates are from the former authority: first run 'millrace secure rotate issue'");
        }
        for (Path file : issued()) {
            if (!authority.hasIssued(Pem.read(file))) {
                throw new UserError(file + " is from another authority: first run 'millrace secure renew'");
            }
        }
        return replace(trusting(authority.certificate()));
    }

    private Authority next() throws IOException {
        return new Authority(Pem.read(nextKey));
    }

    /** Returns the new texts of the files that trust other certificates. The file that marks the step comes last. */
    private Map<Path, String> trusting(String certificates) throws IOException {
        Map<Path, String> files = new LinkedHashMap<>();
        List<Path> trustStores = new ArrayList<>();
        folder.nodes().forEach(node -> trustStores.add(folder.node(node.id()).resolve(SecureFolder.TRUSTED)));
        trustStores.add(folder.path().resolve(SecureFolder.TRUSTED));
        for (Path place : List.of(folder.path(), folder.path().resolve(SecureFolder.CLIENTS))) {
            for (Path file : SecureFolder.entries(place)) {
                String text = file.toString().endsWith(".properties") ? SecureFolder.read(file) : "";
                String edited = PropertiesText.with(text, Map.of(SSL_TRUSTSTORE_CERTIFICATES_CONFIG, certificates));
                if (!edited.equals(text)) {
                    files.put(file, edited);
                }
            }
        }
        for (Path file : trustStores) {
            if (!SecureFolder.read(file).equals(certificates)) {
                files.put(file, certificates);
            }
        }
        return files;
    }

    private static List<Path> replace(Map<Path, String> files) throws IOException {
        for (Map.Entry<Path, String> file : files.entrySet()) {
            PrivateFiles.replace(file.getKey(), file.getValue());
        }
        return List.copyOf(files.keySet());
    }
}
