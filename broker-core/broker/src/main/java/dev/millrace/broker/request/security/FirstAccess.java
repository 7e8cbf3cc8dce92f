package dev.millrace.broker.request.security;

import java.util.Base64;
import java.util.List;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;

/** The SCRAM credentials and ACLs with which a new cluster starts. The caller has checked them, since each list is one write. */
public record FirstAccess(List<User> users, List<AclBinding> acls) {

    /** One credential, with its salt and its salted password in Base64. */
    public record User(String name, ScramMechanism mechanism, int iterations, String salt, String saltedPassword) {

        ScramCredentialUpsertion upsertion() {
            return new ScramCredentialUpsertion()
                    .setName(name)
                    .setMechanism(mechanism.type())
                    .setIterations(iterations)
                    .setSalt(Base64.getDecoder().decode(salt))
                    .setSaltedPassword(Base64.getDecoder().decode(saltedPassword));
        }

        /** Leaves out the salted password, with which a client can log in. */
        @Override
        public String toString() {
            return name;
        }
    }
}
