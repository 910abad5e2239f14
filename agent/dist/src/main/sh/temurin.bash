# The version of Java, and the build of Eclipse Temurin that jdk.bash downloads. Source of the digests:
# 25/jdk/ubuntu/noble/Dockerfile in https://github.com/adoptium/containers
# shellcheck shell=bash disable=SC2034 # used by jdk.bash

readonly JDK=25
readonly TEMURIN_VERSION=25.0.4+7
readonly TEMURIN_SHA256_X64=e58fcdcd637b25c03ca84cbbcefc70d11efb8f4b4cbd05decc9f661769d77f94
readonly TEMURIN_SHA256_AARCH64=621f7196f0b682fb557da58bec89bd7dfe5419811fe1c0ba75c9cc8432f084c7
