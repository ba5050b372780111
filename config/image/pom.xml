<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.grapevine</groupId>
  <artifactId>grapevine-image</artifactId>
  <version>0</version>
  <name>Grapevine image</name>
  <description>Turns the folder that config/package has prepared into an OCI image; no module of the build.</description>

  <build>
    <directory>${folder}/build</directory>
    <plugins>
      <plugin>
        <groupId>com.google.cloud.tools</groupId>
        <artifactId>jib-maven-plugin</artifactId>
        <version>3.5.1</version>
        <configuration>
          <from>
            <image>scratch</image>
            <platforms><platform><architecture>${architecture}</architecture><os>linux</os></platform></platforms>
          </from>
          <to><image>grapevine:${release}</image></to>
          <container>
            <format>OCI</format>
            <entrypoint>
              <java>/opt/grapevine/runtime/bin/java</java>
              <signed>-Xbootclasspath/a:${signed}</signed>
              <options>@/opt/grapevine/node.options</options>
              <jar>-jar</jar>
              <file>/opt/grapevine/grapevine.jar</file>
            </entrypoint>
            <args>
              <command>node</command>
              <action>start</action>
              <option>--config</option>
              <file>/etc/grapevine/core.yaml</file>
            </args>
            <environment><MALLOC_ARENA_MAX>2</MALLOC_ARENA_MAX><LC_ALL>C.UTF-8</LC_ALL></environment>
            <user>1000:1000</user>
            <workingDirectory>/var/lib/grapevine</workingDirectory>
            <ports><gossip>7051</gossip><operations>9443</operations></ports>
          </container>
          <extraDirectories>
            <paths>
              <path><from>${folder}/system</from></path>
              <path><from>${folder}/grapevine</from><into>/opt/grapevine</into></path>
            </paths>
            <permissions>
              <permission><file>/opt/grapevine/runtime/bin/*</file><mode>755</mode></permission>
              <permission><file>/opt/grapevine/runtime/lib/jspawnhelper</file><mode>755</mode></permission>
              <permission><file>/lib*/**</file><mode>755</mode></permission>
              <permission><file>/tmp</file><mode>777</mode></permission>
              <permission><file>/var/lib/grapevine</file><mode>777</mode></permission>
            </permissions>
          </extraDirectories>
          <outputPaths><tar>${folder}/image.tar</tar></outputPaths>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
