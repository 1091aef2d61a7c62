package dev.vt.control.alerts.sender;

import dev.vt.control.alerts.channel.Channel;
import dev.vt.control.alerts.channel.ChannelSecret;
import dev.vt.control.alerts.channel.DestinationException;
import dev.vt.control.alerts.channel.DestinationGuard;
import dev.vt.control.alerts.channel.EmailSettings;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.Message.RecipientType;
import jakarta.mail.MessagingException;
import jakarta.mail.SendFailedException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import javax.net.SocketFactory;

/** Submits a message to a channel's SMTP server. Thread-safe. */
final class MailClient {
    private final DestinationGuard guard;

    MailClient(DestinationGuard guard) {
        this.guard = guard;
    }

    void send(Channel channel, ChannelSecret secret, Message message)
            throws DestinationException, IOException, MessagingException {
        EmailSettings email = Objects.requireNonNull(channel.email());
        List<InetAddress> addresses = guard.addresses(channel.owner(), email.smtpHost(), email.smtpPort());
        try (PinnedSocket socket = PinnedSocket.open(addresses, email.smtpPort())) {
            submit(Session.getInstance(properties(email, socket.asFactory())), email, secret, message);
        }
    }

    private static void submit(Session session, EmailSettings email, ChannelSecret secret, Message message)
            throws DestinationException, MessagingException {
        MimeMessage mail = compose(session, email, message);
        try (Transport transport = session.getTransport("smtp")) {
            transport.connect(email.smtpHost(), email.smtpPort(), email.smtpUsername(), secret.smtpPassword());
            transport.sendMessage(mail, mail.getAllRecipients());
        } catch (AuthenticationFailedException e) {
            // The server's answer could repeat the password.
            throw new DestinationException(email.smtpHost() + " refused the username or password");
        } catch (SendFailedException e) {
            Exception reason = Objects.requireNonNullElse(e.getNextException(), e);
            throw new DestinationException(
                    email.smtpHost() + " refused the message or a recipient: " + reason.getMessage());
        } catch (MessagingException e) {
            if (e.getCause() != null) {
                throw e;
            }
            throw new DestinationException("SMTP with " + email.smtpHost() + " failed: " + e.getMessage());
        }
    }

    private static Properties properties(EmailSettings email, SocketFactory sockets) {
        String starttls = Boolean.toString(email.smtpSecurity() == EmailSettings.Security.STARTTLS);
        Properties properties = new Properties();
        properties.put("mail.smtp.socketFactory", sockets);
        properties.setProperty("mail.smtp.socketFactory.fallback", "false");
        properties.setProperty("mail.smtp.starttls.enable", starttls);
        properties.setProperty("mail.smtp.starttls.required", starttls);
        properties.setProperty(
                "mail.smtp.ssl.enable", Boolean.toString(email.smtpSecurity() == EmailSettings.Security.TLS));
        properties.setProperty("mail.smtp.ssl.checkserveridentity", "true");
        properties.setProperty("mail.smtp.auth", Boolean.toString(email.smtpUsername() != null));
        // One mistyped recipient must not keep an alert from the others.
        properties.setProperty("mail.smtp.sendpartial", "true");
        properties.setProperty("mail.smtp.quitwait", "false");
        // The name in EHLO. The default needs a DNS query for this machine's name.
        properties.setProperty("mail.smtp.localhost", domain(email));
        return properties;
    }

    private static MimeMessage compose(Session session, EmailSettings email, Message message)
            throws MessagingException {
        String domain = domain(email);
        MimeMessage mail = new MimeMessage(session) {
            @Override
            protected void updateMessageID() throws MessagingException {
                setHeader("Message-ID", "<" + message.id() + "@" + domain + ">");
            }
        };
        mail.setFrom(email.from());
        mail.setRecipients(RecipientType.TO, String.join(",", email.to()));
        mail.setSubject(message.title(), "UTF-8");
        mail.setText(message.text(), "UTF-8");
        mail.setHeader("Auto-Submitted", "auto-generated");
        if (message.alert() != null) {
            // Mail clients then show the messages of an alert as one thread.
            mail.setHeader("References", "<" + message.alert().row().id() + "@" + domain + ">");
        }
        mail.saveChanges();
        return mail;
    }

    private static String domain(EmailSettings email) {
        return email.from().substring(email.from().lastIndexOf('@') + 1);
    }
}
