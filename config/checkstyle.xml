<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- The bans that neither the compiler nor ArchUnit can see. Spotless checks formatting and unused imports.
     All rules here are patterns, because Checkstyle's parser would cost half a minute. -->
<module name="Checker">
  <property name="fileExtensions" value="java"/>
  <!-- One loop per node: the protocol modules hold no locks. -->
  <module name="RegexpSingleline">
    <property name="id" value="noSynchronized"/>
    <property name="format" value="^(?!\s*(\*|//)).*\bsynchronized\b"/>
    <property name="message" value="Protocol state lives on the node's loop; use no locks here."/>
    <property name="fileExtensions" value="java"/>
  </module>
  <module name="RegexpSingleline">
    <property name="id" value="noThreadSleep"/>
    <property name="format" value="Thread\.sleep|TimeUnit\.[A-Z]+\.sleep"/>
    <property name="message" value="Sleeping hides a race; use the Scheduler, virtual time or an event."/>
  </module>
  <module name="RegexpSingleline">
    <property name="id" value="explicitProvider"/>
    <property name="format" value="Signature\.getInstance\(\s*&quot;[^&quot;]*&quot;\s*\)"/>
    <property name="message" value="Name the provider; the JDK's default is ten times slower."/>
  </module>
  <module name="RegexpSingleline">
    <property name="id" value="noStarImport"/>
    <property name="format" value="^import .*\*;"/>
    <property name="message" value="Import each class or member by its name."/>
  </module>
  <module name="RegexpSingleline">
    <property name="id" value="illegalImport"/>
    <property name="format" value="^import (static )?(sun|java\.util\.logging)\."/>
    <property name="message" value="Use the JDK's public API, and SLF4J for logging."/>
  </module>
  <module name="RegexpMultiline">
    <property name="id" value="noEmptyCatch"/>
    <property name="format" value="\bcatch \([^)]*\) \{\s*\}"/>
    <property name="message" value="Handle the exception, or say in a comment why it does not matter."/>
  </module>
  <module name="SuppressionSingleFilter">
    <property name="id" value="noSynchronized"/>
    <property name="files" value="[\\/](base|proto|crypto|chaincode|node|gossip-service|replication|services|orderer|network|junit|peer-node|simulation|laboratory|cli|interop)[\\/]src[\\/](?!.*[\\/]privdata[\\/])|[\\/]src[\\/]test[\\/]|[\\/]comm[\\/]src[\\/]main[\\/].*[\\/]grpc[\\/]"/>
  </module>
</module>
