package dev.millrace.cli.secure;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.millrace.cli.users.Principals;
import dev.millrace.server.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Owns the layout of a secured cluster's files, and adds new ones. A node's folder has all that the node needs, and no other key.
 *
 * <pre>
 * ca-key.pem   ca.pem   admin.properties
 * node-ID/     server.properties   node.pem   ca.pem   first-users.json
 * clients/     NAME.pem   NAME.properties
 * </pre>
 */
public record SecureFolder(Path path) {

    /** The default validity of certificates. Apple's systems refuse more than 825 days. */
    public static final int DAYS = 730;

    static final String AUTHORITY_KEY = "ca-key.pem";
    static final String TRUSTED = "ca.pem";
    static final String NODE_KEY = "node.pem";
    static final String FIRST_USERS = "first-users.json";
    static final String CLIENTS = "clients";

    private static final String SETTINGS = "server.properties";
    private static final Pattern NODE = Pattern.compile("node-(0|[1-9]\\d{0,8})");
    private static final Pattern CLIENT = Pattern.compile("(" + Principals.NAME + ")\\.pem");

    public Path adminFile() {
        return path.resolve("admin.properties");
    }

    public Path node(int id) {
        return path.resolve("node-" + id);
    }

    public Path settings(int id) {
        return node(id).resolve(SETTINGS);
    }

    public Path clientKey(String name) {
        return path.resolve(CLIENTS).resolve(name + ".pem");
    }

    public Path clientFile(String name) {
        return path.resolve(CLIENTS).resolve(name + ".properties");
    }

    /** @throws UserError unless the folder is new or empty */
    public void requireUnused() throws IOException {
        if (!entries(path).isEmpty()) {
            throw new UserError(path + " has files, which stay as they are: name an empty or new folder with --folder");
        }
    }

    /** Creates the authority, the first users and the folders of the nodes, whose settings get the lines for security. */
    public void create(List<SecuredNode> nodes, int days) throws IOException {
        Authority authority = Authority.create();
        var start = new FirstStart();
        String firstUsers = start.firstUsers();
        Map<Path, String> files = new LinkedHashMap<>();
        files.put(path.resolve(AUTHORITY_KEY), Pem.of(authority.credential()));
        files.put(path.resolve(TRUSTED), authority.certificate());
        files.put(adminFile(), start.adminFile(clientFile(nodes, SecuredNode.CLIENTS, authority.certificate())));
        for (SecuredNode node : nodes) {
            Path folder = node(node.id());
            files.put(folder.resolve(SETTINGS), node.settings() + start.settings());
            files.put(folder.resolve(NODE_KEY), Pem.of(authority.issueNode(node.id(), node.hosts(), days)));
            files.put(folder.resolve(TRUSTED), authority.certificate());
            files.put(folder.resolve(FIRST_USERS), firstUsers);
        }
        PrivateFiles.create(files);
    }

    /** Creates the folder of a further node, with the settings of a model except for those given. */
    public void addNode(int id, List<String> hosts, SecuredNode model, Map<String, String> own, int days)
            throws IOException {
        Map<Path, String> files = new LinkedHashMap<>();
        files.put(settings(id), PropertiesText.with(model.settings(), own));
        files.put(node(id).resolve(NODE_KEY), Pem.of(authority().issueNode(id, hosts, days)));
        files.put(node(id).resolve(TRUSTED), read(path.resolve(TRUSTED)));
        if (!model.setting("first.users.file").isEmpty()) {
            files.put(node(id).resolve(FIRST_USERS), read(node(model.id()).resolve(FIRST_USERS)));
        }
        PrivateFiles.create(files);
    }

    /** Creates a client's certificate, and a client file that contains it. */
    public void addClient(String name, int days) throws IOException {
        Authority authority = authority();
        if (Files.exists(clientKey(Principals.requireUsable(name)))) {
            throw new UserError(
                    clientKey(name) + " exists: replace it with 'millrace secure renew --client " + name + "'");
        }
        Credential credential = authority.issueClient(name, days);
        ClientFile cluster = clientFile(nodes(), SecuredNode.BROKERS, read(path.resolve(TRUSTED)));
        PrivateFiles.create(Map.of(
                clientKey(name), Pem.of(credential), clientFile(name), cluster.withCertificate(name, credential)));
    }

    private static ClientFile clientFile(List<SecuredNode> nodes, String listener, String trusted) {
        return ClientFile.trusting(
                trusted,
                nodes.stream()
                        .flatMap(node -> node.port(listener).map(node::address).stream())
                        .collect(Collectors.joining(",")),
                nodes.stream()
                        .flatMap(node -> node.httpsPort().map(port -> "https://" + node.address(port)).stream())
                        .collect(Collectors.joining(",")));
    }

    Authority authority() throws IOException {
        if (!Files.exists(path.resolve(AUTHORITY_KEY))) {
            throw new UserError("no " + AUTHORITY_KEY + " in " + path
                    + ": name the folder of 'millrace secure init' or 'cluster start --secure' with --folder");
        }
        return new Authority(Pem.read(path.resolve(AUTHORITY_KEY)));
    }

    /** Returns the nodes whose folders are here, in the order of their ids. */
    public List<SecuredNode> nodes() throws IOException {
        authority();
        List<SecuredNode> nodes = new ArrayList<>();
        for (int id : names(path, NODE).map(Integer::valueOf).sorted().toList()) {
            nodes.add(new SecuredNode(id, Pem.read(node(id).resolve(NODE_KEY)).hosts(), read(settings(id))));
        }
        return nodes;
    }

    /** Returns the names of the clients that have a certificate. */
    public List<String> clients() throws IOException {
        return names(path.resolve(CLIENTS), CLIENT).sorted().toList();
    }

    private static Stream<String> names(Path folder, Pattern pattern) throws IOException {
        return entries(folder).stream()
                .map(entry -> pattern.matcher(String.valueOf(entry.getFileName())))
                .filter(Matcher::matches)
                .map(name -> name.group(1));
    }

    static List<Path> entries(Path folder) throws IOException {
        if (!Files.exists(folder)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.sorted().toList();
        }
    }

    /** Reads any bytes, as {@link PrivateFiles} writes them back. */
    static String read(Path file) throws IOException {
        return Files.readString(file, ISO_8859_1);
    }
}
