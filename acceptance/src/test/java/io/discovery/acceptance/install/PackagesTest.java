package io.discovery.acceptance.install;

import static io.discovery.fixtures.Texts.assertContains;
import static io.discovery.fixtures.Texts.assertLacks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.discovery.acceptance.Command;
import io.discovery.acceptance.Distribution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The signed repositories for apt and dnf. Tests of versions and keys package a minimal
 * distribution, which takes a second.
 */
@Tag("release")
class PackagesTest {
  private static final String APT = "export APT_CONFIG=$PWD/apt.conf; ";
  private static final String UPDATE = APT + "rm -rf lists/*_*; apt-get update";
  private static final String DNF =
      "echo [main] >dnf.conf; dnf -y --quiet --noplugins -c dnf.conf --installroot=$PWD/root"
          + " --releasever=9 --setopt=reposdir=$PWD/published ";

  @TempDir private Path home;
  private Shell shell;
  @AutoClose private WebServer server;
  private Published published;
  private Path minimal;

  @BeforeEach
  void prepare() throws IOException {
    shell = new Shell(home);
    server = new WebServer(home);
    published = server.published();
    minimal = home.resolve("minimal");
    shell.run(
        """
        install -D /bin/sh minimal/runtime/bin/java
        install -D /bin/true minimal/bin/discovery
        for file in man/man1/discovery.1 bash-completion/completions/discovery zsh/site-functions/_discovery; do
          install -D -m 644 /dev/null minimal/share/$file
        done
        echo first >minimal/LICENSE
        mkdir -p lists/partial archives/partial none
        cat >apt.conf <<T
        Dir::State "$PWD"; Dir::State::lists "$PWD/lists"; Dir::State::status "/dev/null";
        Dir::Cache "$PWD"; Dir::Etc::parts "$PWD/none"; Dir::Etc::trustedparts "$PWD/none";
        Dir::Etc::sourcelist "$PWD/published/discovery.sources"; Dir::Etc::sourceparts "$PWD/none";
        APT::Sandbox::User "$(id -un)";
        T
        """);
  }

  @Test
  void aptReadsTheIndexByItsHashWithoutAWarningAndRefusesOneChangedByte() throws IOException {
    published.packages("apt", "1.0", minimal).check();
    assertEquals("", shell.script(UPDATE).check().err());
    String index =
        server.requests().stream()
            .filter(path -> path.contains("/by-hash/"))
            .findAny()
            .orElseThrow();

    Path deb = Path.of(shell.run("ls $PWD/published/apt/pool/*"));
    Shell.changeOneByte(deb);
    assertContains(shell.refuse(APT + "apt-get download discovery"), "Hash Sum mismatch");
    Shell.changeOneByte(deb);
    shell.run(APT + "rm -f discovery_*; apt-get download discovery && cmp discovery_*.deb $1", deb);

    Shell.changeOneByte(published.file(index.substring(1)));
    assertContains(shell.refuse(UPDATE), "Hash Sum mismatch");
    shell.run("sed -i 's/^Label: d/Label: e/' published/apt/dists/stable/InRelease");
    assertContains(shell.refuse(UPDATE), "is not signed");
  }

  @Test
  void eachChangedSnapshotGetsAHigherVersionAndOldVersionsStay() throws IOException {
    String message = published.packages("apt", "1.0-SNAPSHOT", minimal).check().err();
    assertContains(message, "Created a signing key without a passphrase in " + home);
    String indexes = shell.run("find published/apt -path '*/SHA256/*'");
    message = published.packages("apt", "1.0-SNAPSHOT", minimal).check().err();
    assertLacks(message, "Created");
    assertEquals(List.of("1.0~snapshot1"), versions());

    Files.writeString(minimal.resolve("LICENSE"), "second");
    published.packages("apt", "1.0-SNAPSHOT", minimal).check();
    published.packages("apt", "1.0", minimal).check();
    assertEquals(List.of("1.0", "1.0~snapshot2", "1.0~snapshot1"), versions());
    indexes.lines().forEach(index -> assertTrue(Files.exists(home.resolve(index)), index));
    shell.run(APT + "apt-get download discovery=1.0~snapshot1");

    Files.writeString(minimal.resolve("LICENSE"), "third");
    assertRefused("with --version, such as 1.0+1", published.packages("apt", "1.0", minimal));
    shell.run("rm published/apt/pool/*snapshot1*");
    published.packages("apt", "1.0+1", minimal).check();
    assertEquals(List.of("1.0+1", "1.0", "1.0~snapshot2"), versions());
  }

  @Test
  void theKeyOfTheUserSignsAndTheDirectoryKeepsItsKey() throws IOException {
    String keyring = home.resolve(".gnupg").toString();
    try {
      shell.run(
          """
          mkdir -m 700 .gnupg
          GNUPGHOME=$1 gpg --batch --passphrase '' --quick-generate-key ops@example.test ed25519 sign
          """,
          keyring);
      Command named = published.packages("apt", "1.0", minimal).with("GNUPGHOME", keyring);
      assertRefused("no secret key 'nobody'", named.with("DISCOVERY_KEY", "nobody"));
      named.with("DISCOVERY_KEY", "ops@example.test").check();
      Command rpm =
          published
              .packages("rpm", "1.0", minimal)
              .with("GNUPGHOME", keyring)
              .with("DISCOVERY_KEY", "ops@example.test");
      assertRefused("Name an RSA key", rpm);
      // A repository that an earlier version has signed with this key still gets updates.
      shell.run("mkdir published/rpm");
      assertContains(rpm.check().err(), "not an RSA key");
      assertEquals(List.of("1.0"), versions());
      assertContains(shell.run("gpg --show-keys published/discovery.asc"), "ops@example.test");
      assertFalse(Files.exists(home.resolve("data")), "no second key");
    } finally {
      shell.run("GNUPGHOME=$1 gpgconf --kill gpg-agent", keyring);
    }
    assertRefused("its clients would refuse another", published.packages("apt", "1.1", minimal));
    assertEquals(List.of("1.0"), versions());
  }

  @Test
  void theRpmIsSignedAndInstallsTheFilesOfTheDebianPackage() throws IOException {
    published.packages("apt,rpm", "1.0", Distribution.BUILT.home()).check();
    Path rpm = Path.of(shell.run("ls $PWD/published/rpm/*.rpm"));
    shell.run("rpmkeys --dbpath $PWD/keys --import published/discovery.asc");
    String check = "rpm --dbpath $PWD/keys -Kv $1";
    String checked = shell.run(check, rpm);
    assertContains(checked, "RSA/SHA256 Signature", "Payload SHA256 digest: OK");
    checked.lines().skip(1).forEach(line -> assertTrue(line.endsWith(": OK"), checked));
    String query = "rpm --dbpath $PWD/keys -qp $1 --qf \"$2\"";
    assertEquals("8", shell.run(query, rpm, "%{FILEDIGESTALGO}"), "SHA-256");
    assertEquals(
        List.of(
            "root:discovery /etc/discovery",
            "root:discovery /etc/discovery/conf.d",
            "root:discovery /etc/discovery/puppet.d",
            "discovery:discovery /var/lib/discovery",
            "discovery:discovery /var/lib/discovery-snapshots"),
        shell
            .run(query, rpm, "[%{FILEUSERNAME}:%{FILEGROUPNAME} %{FILENAMES}\\n]")
            .lines()
            .filter(line -> !line.startsWith("root:root "))
            .toList());
    // In an empty database, everything that the package does not provide itself is missing.
    String missing = shell.refuse("rpm --dbpath $PWD/keys --install --test $1", rpm);
    assertContains(missing, "libc.so.6(GLIBC_2.28)");
    assertLacks(missing, "(discovery)", "libj");
    Shell.changeOneByte(rpm);
    assertContains(shell.refuse(check, rpm), "BAD");
    Shell.changeOneByte(rpm);

    assumeTrue(System.getProperty("user.name").equals("root"), "rpm --root needs root");
    // An empty root has no shell for the scripts. Those of the Debian package create /var.
    shell.run(
        """
        rpm --root $PWD/rpm --dbpath /var/lib/rpm --install --nodeps --noscripts $1
        dpkg-deb --extract published/apt/pool/*.deb deb
        diff -r --no-dereference -x var deb rpm
        modes() { find $1/etc $1/usr -printf '%M %P\\n' | sort; }
        diff <(modes deb) <(modes rpm)
        cmp rpm/usr/lib/discovery/sbom.cdx.json "$2/sbom.cdx.json"
        rpm/usr/bin/discovery version
        """,
        rpm, Distribution.BUILT.home());
  }

  @Test
  void dnfListsAllVersionsAndRefusesAChangedIndex() throws IOException {
    assumeTrue(System.getProperty("user.name").equals("root"), "dnf --installroot needs root");
    published.packages("rpm", "1.0-SNAPSHOT", minimal).check();
    published.packages("rpm", "1.0", minimal).check();
    assertFalse(Files.exists(published.file("apt")));
    String query =
        DNF + "--setopt=discovery.skip_if_unavailable=false repoquery --qf '%{version} '";
    String listed = shell.script(query).text().strip();
    assertEquals(List.of("1.0", "1.0~snapshot1"), List.of(listed.split("\\s+")));
    shell.run("rm -r root; sed -i 's/<revision>1/<revision>2/' published/rpm/repodata/repomd.xml");
    assertContains(shell.refuse(query), "signature");
    // Without the option, this repository does not make all of dnf fail.
    Command lenient = shell.script(DNF + "--setopt=skip_if_unavailable=false repoquery");
    assertEquals("", lenient.text());
  }

  /** Returns the step that makes a release, with another key than that of the site. */
  private Command release(String name, String formats, String version) {
    return shell.script(
        """
        echo {} >minimal/sbom.cdx.json
        echo 'JAVA_VERSION="25.0.99"' >minimal/runtime/release
        git init -q clone
        git -C clone config remote.origin.url https://ci:s3cr3t@git.example.test/ops/discovery.git
        export GIT_DIR=$PWD/clone/.git XDG_DATA_HOME=$PWD/maker
        DISCOVERY_MAINTAINER='R & D <ops@example.test>' "$1/packaging/release" $2 $3 $4 minimal
        """,
        Published.PROJECT,
        name,
        formats,
        version);
  }

  private Command publish(String release, String formats) {
    return shell.script("XDG_DATA_HOME=$PWD/data $1/publish --to published $2", release, formats);
  }

  @Test
  void aReleaseIsCompleteAndJoinsTheOlderVersionsOfASite() throws IOException {
    release("made", "apt,rpm", "1.1").check();
    assertRefused("is not empty", release("made", "apt", "1.2"));
    shell.run(
        """
        mv made moved
        cd moved
        gpg --dearmor <discovery.asc >../maker.gpg
        gpgv --keyring ~/maker.gpg SHA256SUMS.asc SHA256SUMS
        diff <(cut -c 67- SHA256SUMS) <(find * -type f ! -name 'SHA256SUMS*' | sort)
        ls discovery-1.1-linux-*.cdx.json apt/dists/stable/InRelease rpm/repodata/repomd.xml.asc
        tar -tf discovery-1.1-linux-*.tar.gz discovery-1.1/bin/discovery
        grep -x '# discovery 1.1' NOTES.md
        ! grep -rF -e s3cr3t -e ~ .
        """);
    String notes = Files.readString(home.resolve("moved/NOTES.md"));
    assertEquals(
        List.of(), notes.lines().filter(line -> line.matches(".*]\\([^):]*\\).*")).toList());
    shell.run(
        """
        XDG_DATA_HOME=$PWD/maker "$1/packaging/assets" moved assets
        cd assets
        gpgv --keyring ~/maker.gpg SHA256SUMS.asc SHA256SUMS
        sha256sum --check SHA256SUMS | grep -c -e '[.]deb: OK' -e '[.]rpm: OK' | grep -x 2
        tar -xf discovery-release-1.1.tar
        diff -r discovery-release ../moved
        """,
        Published.PROJECT);
    String source = "https://git.example.test/ops/discovery";
    String names = "Maintainer: R & D <ops@example.test>\nHomepage: " + source;
    assertEquals(names, shell.run("dpkg-deb --field moved/apt/pool/*.deb Maintainer Homepage"));
    assertContains(
        shell.run(
            "rpm --dbpath ~/keys -qp moved/rpm/*.rpm --qf 'Maintainer: %{PACKAGER}\\n"
                + "Homepage: %{URL}'"),
        names);

    published.packages("apt", "1.0", minimal).check();
    Shell.changeOneByte(home.resolve("moved/NOTES.md"));
    assertRefused("does not match its SHA256SUMS", publish("moved", "--apt"));
    Shell.changeOneByte(home.resolve("moved/NOTES.md"));
    shell.run("touch moved/apt/pool/unlisted.deb");
    publish("moved", "--apt --rpm").check();
    assertEquals(List.of("1.1", "1.0"), versions());
    assertFalse(Files.exists(published.file("apt/pool/unlisted.deb")));
    shell.run("rpmkeys --dbpath ~/keys --import published/discovery.asc");
    assertContains(shell.run("rpm --dbpath ~/keys -K published/rpm/*.rpm"), "signatures OK");
    assertContains(Files.readString(published.file("git/Puppetfile")), published.url());
    assertContains(
        shell.run("git -C published/git/discovery_hiera.git show main:metadata.json"),
        "\"source\": \"" + source + '"');

    shell.run("sed -i 's/$/0/' published/versions");
    assertRefused("with other content", publish("moved", "--apt"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--deb | has no option",
        "--to | --to needs a value",
        "--url --apt | --url needs a value",
        "--url=packages.example.test | use the form https://HOST/PATH",
        "--version 1.0-2 | use only letters, digits and",
        "--arch=s390x | use amd64 or arm64",
        "--maintainer ops | --maintainer takes the form",
        "--jmods jdk | --jmods needs --arch",
        "--key ops | --key signs only with --apt or --rpm",
      })
  void aWrongOptionIsRefusedBeforeTheBuild(String options, String message) {
    assertContains(shell.refuse("\"$1/run\" --package $2", Published.PROJECT, options), message);
  }

  private List<String> versions() {
    shell.run(UPDATE);
    return shell.run(APT + "apt-cache madison discovery | awk '{ print $3 }'").lines().toList();
  }

  private static void assertRefused(String message, Command command) {
    Command.Finished finished = command.run();
    assertEquals(1, finished.status(), finished::output);
    assertContains(finished.err(), message);
  }
}
