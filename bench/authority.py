"""Certificates as Puppet's authority issues them: a root, an intermediate that signs, and a list of each."""
import datetime
import os
from collections.abc import Iterable
from pathlib import Path

from cryptography import x509  # type: ignore[import-not-found]
from cryptography.hazmat.primitives import hashes, serialization  # type: ignore[import-not-found]
from cryptography.hazmat.primitives.asymmetric import rsa  # type: ignore[import-not-found]

PEM = serialization.Encoding.PEM
SINCE = datetime.datetime(2020, 1, 1, tzinfo=datetime.timezone.utc)
UNTIL = datetime.datetime(2099, 1, 1, tzinfo=datetime.timezone.utc)


def name(text: str) -> x509.Name:
    """Returns a distinguished name."""
    return x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, text)])


class Authority:
    """Keeps its files in a directory for later runs. Each certificate is another one, but keys are shared.

    Authorities and servers have keys of that many bits. Agents have 2,048: they sign on the servers' cores here, and a
    server's work hardly depends on their keys.
    """

    def __init__(self, directory: Path, bits: int, until: datetime.datetime = UNTIL) -> None:
        self.directory, self.until = directory, until
        directory.mkdir(parents=True, exist_ok=True)
        self.keys = {each: self.key(each, bits) for each in ("root", "signing", "server")}
        self.keys["agent"] = self.key("agent", 2048)
        authorities = [self.certificate(each, each, "root") for each in ("signing", "root")]
        (directory / "ca.pem").write_bytes(b"".join(authorities))
        self.revoke([], until)

    def key(self, owner: str, bits: int) -> rsa.RSAPrivateKey:
        """Returns a stored key, which is made at its first use."""
        file = self.directory / f"{owner}.key"
        if not file.exists():
            made = rsa.generate_private_key(65537, bits)
            layout = serialization.PrivateFormat.TraditionalOpenSSL
            file.write_bytes(made.private_bytes(PEM, layout, serialization.NoEncryption()))
        key = serialization.load_pem_private_key(file.read_bytes(), None)
        assert isinstance(key, rsa.RSAPrivateKey)
        return key

    def certificate(self, subject: str, key: str = "agent", issuer: str = "signing") -> bytes:
        """Returns a certificate, which is stored as SUBJECT.pem."""
        file = self.directory / f"{subject}.pem"
        if not file.exists():
            names = x509.SubjectAlternativeName([x509.DNSName(subject), x509.DNSName("server.dc1.consul")])
            builder = (
                x509.CertificateBuilder(name(issuer), name(subject), self.keys[key].public_key(),
                                        x509.random_serial_number())
                .not_valid_before(SINCE).not_valid_after(self.until)
                .add_extension(x509.BasicConstraints(issuer == "root", None), critical=True))
            if key == "server":
                builder = builder.add_extension(names, critical=False)
            file.write_bytes(builder.sign(self.keys[issuer], hashes.SHA256()).public_bytes(PEM))
        return file.read_bytes()

    def revoke(self, subjects: Iterable[str], until: datetime.datetime = UNTIL) -> None:
        """Writes crl.pem, in which exactly these certificates are revoked."""
        lists = []
        for issuer in ("signing", "root"):
            builder = x509.CertificateRevocationListBuilder(name(issuer)).last_update(SINCE).next_update(until)
            for each in subjects if issuer == "signing" else []:
                serial = x509.load_pem_x509_certificate(self.certificate(each)).serial_number
                entry = x509.RevokedCertificateBuilder(serial).revocation_date(SINCE)
                builder = builder.add_revoked_certificate(entry.build())
            lists.append(builder.sign(self.keys[issuer], hashes.SHA256()).public_bytes(PEM))
        (self.directory / "crl.new").write_bytes(b"".join(lists))
        os.rename(self.directory / "crl.new", self.directory / "crl.pem")

    def configuration(self, node: str, owner: str = "server") -> dict[str, object]:
        """Returns the keys of mutual TLS for a "server" or an "agent", which discovery and Consul both read."""
        self.certificate(node, owner)
        files = {"ca_file": "ca.pem", "cert_file": f"{node}.pem", "key_file": f"{owner}.key"}
        return {**{key: str(self.directory / file) for key, file in files.items()},
                "verify_incoming": True, "verify_outgoing": True, "verify_server_hostname": True}
