package dev.millrace.cli.secure;

import dev.millrace.cli.users.Principals;
import dev.millrace.server.UserError;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A certificate authority. Its subjects keep nodes and clients apart: all nodes map to one principal that has a '=', which no
 * client's name has. Only a node's certificate is valid for a server.
 */
record Authority(Credential credential) {

    static final String NODE_PRINCIPAL = "User:OU=nodes";
    static final String MAPPING_RULES =
            "RULE:^CN=node-[0-9]+,OU=nodes$/OU=nodes/,RULE:^CN=(" + Principals.NAME + "),OU=clients$/$1/";

    private static final int DAYS = 3650;

    static Authority create() throws IOException {
        // Verifiers find an issuer by its name, and trust two authorities during a rotation.
        String subject = "CN=Millrace authority " + Passwords.generate().substring(0, 8);
        return new Authority(Keytool.generate(
                null,
                options(
                        subject,
                        DAYS,
                        "BasicConstraints:critical=ca:true,pathlen:0",
                        "KeyUsage:critical=keyCertSign,cRLSign")));
    }

    Credential issueNode(int id, List<String> hosts, int days) throws IOException {
        String names = Hosts.withLoopback(hosts).stream()
                .map(host -> (Hosts.isAddress(host) ? "ip:" : "dns:") + host)
                .collect(Collectors.joining(","));
        return issue("CN=node-" + id + ",OU=nodes", days, "serverAuth,clientAuth", "SubjectAlternativeName=" + names);
    }

    Credential issueClient(String name, int days) throws IOException {
        return issue("CN=" + Principals.requireUsable(name) + ",OU=clients", days, "clientAuth");
    }

    private Credential issue(String subject, int days, String purposes, String... further) throws IOException {
        long daysLeft = Duration.between(Instant.now(), credential.expiry()).toDays();
        if (days > daysLeft) {
            throw new UserError("the authority expires in " + Math.max(0, daysLeft) + " days, before a certificate for "
                    + days + ": lower --days, or replace the authority with 'millrace secure rotate'");
        }
        List<String> extensions = new ArrayList<>(List.of(
                "BasicConstraints:critical=ca:false",
                "KeyUsage:critical=digitalSignature",
                "ExtendedKeyUsage=" + purposes));
        extensions.addAll(List.of(further));
        return Keytool.generate(credential, options(subject, days, extensions.toArray(String[]::new)));
    }

    /** Starts the validity a day ago, for machines whose clocks are behind. */
    private static List<String> options(String subject, int days, String... extensions) {
        List<String> options = new ArrayList<>(
                List.of("-dname", subject, "-startdate", "-1d", "-validity", Integer.toString(days + 1)));
        for (String extension : extensions) {
            options.addAll(List.of("-ext", extension));
        }
        return options;
    }

    boolean hasIssued(Credential other) {
        return other.certificate()
                .getIssuerX500Principal()
                .equals(credential.certificate().getSubjectX500Principal());
    }

    String certificate() {
        return Pem.of(credential.certificate());
    }
}
